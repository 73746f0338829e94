/** The state and the replicas' part of conditional writes: Paxos for each record. */
@NullMarked
package network.wcn.domain.replication.conditional;

import org.jspecify.annotations.NullMarked;
