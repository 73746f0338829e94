/** Connects the voter to the Raft adapter. */
@NullMarked
package network.wcn.app.voter.wiring;

import org.jspecify.annotations.NullMarked;
