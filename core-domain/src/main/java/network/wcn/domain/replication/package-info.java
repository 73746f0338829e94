/**
 * The replication protocol: the messages between coordinators and replicas. Start at {@link
 * network.wcn.domain.replication.ReplicaRequest}.
 *
 * <p>The rules are in the subpackages. None of them does I/O or reads a clock.
 *
 * <ul>
 *   <li>{@code admission} rejects invalid operations.
 *   <li>{@code coordination} runs an operation on the replicas: quorum writes, reads with read
 *       repair, and the Paxos proposer.
 *   <li>{@code quorum} decides which sets of replicas are enough.
 *   <li>{@code handler} decides how a database serves a request, using {@code reads}, {@code
 *       listing} and {@code paxos}.
 *   <li>{@code paxos} has the acceptor and the logs, and explains why a lock has only one holder.
 * </ul>
 */
@NullMarked
package network.wcn.domain.replication;

import org.jspecify.annotations.NullMarked;
