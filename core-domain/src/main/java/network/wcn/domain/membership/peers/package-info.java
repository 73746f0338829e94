/**
 * A node's relation to its peers: who owns them, which to connect to, and whether it is
 * partitioned.
 */
@NullMarked
package network.wcn.domain.membership.peers;

import org.jspecify.annotations.NullMarked;
