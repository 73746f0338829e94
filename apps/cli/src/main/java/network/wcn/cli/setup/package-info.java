/** Writes the keys and settings of new servers. */
@NullMarked
package network.wcn.cli.setup;

import org.jspecify.annotations.NullMarked;
