/**
 * How a coordinator carries out an operation on the replicas of a shard. Start at {@link
 * network.wcn.domain.replication.coordination.Coordination}: an event goes in, effects come out.
 */
@NullMarked
package network.wcn.domain.replication.coordination;

import org.jspecify.annotations.NullMarked;
