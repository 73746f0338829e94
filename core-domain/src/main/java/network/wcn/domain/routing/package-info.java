/**
 * How a coordinator or a direct client reaches replicas. Start reading at {@link
 * network.wcn.domain.routing.ReplicaCall}, which takes one call to a node of the replica or to a
 * forwarder, and {@link network.wcn.domain.routing.ReadPlanner}, which says whom a read asks first.
 * Nothing here decides what an answer means: that is in {@code replication}.
 */
@NullMarked
package network.wcn.domain.routing;

import org.jspecify.annotations.NullMarked;
