/** The commands of a network's owner: operators, migrations, settings, the contract itself. */
@NullMarked
package network.wcn.cli.admin;

import org.jspecify.annotations.NullMarked;
