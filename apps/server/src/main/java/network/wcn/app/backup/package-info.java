/** The backup of a whole private network: its file, where it is kept, and its schedule. */
@NullMarked
package network.wcn.app.backup;

import org.jspecify.annotations.NullMarked;
