/** Follows the cluster view, and selects the nodes to connect to. */
@NullMarked
package network.wcn.client.internal.cluster;

import org.jspecify.annotations.NullMarked;
