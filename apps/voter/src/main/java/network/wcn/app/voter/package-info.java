/** The program {@code wcn-voter}, which keeps a network's view by Raft, and its commands. */
@NullMarked
package network.wcn.app.voter;

import org.jspecify.annotations.NullMarked;
