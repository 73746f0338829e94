/** The files that commands share: a network's description, and secrets. */
@NullMarked
package network.wcn.cli.file;

import org.jspecify.annotations.NullMarked;
