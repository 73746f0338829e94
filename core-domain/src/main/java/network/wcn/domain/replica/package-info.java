/**
 * Decides whether a replica may answer. Databases, nodes and the simulator run the same state
 * machine. Other classes only observe files, heartbeats or peers, and report events to it.
 *
 * <p>Start reading at {@link network.wcn.domain.replica.ReplicaPhase} for the states, then {@link
 * network.wcn.domain.replica.Replica} for the transitions.
 */
@NullMarked
package network.wcn.domain.replica;

import org.jspecify.annotations.NullMarked;
