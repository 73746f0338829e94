/**
 * The JSON messages of the cluster and metrics APIs. Begin with {@link
 * network.wcn.wire.json.ClusterJson}.
 *
 * @see "docs/internals/protocol.md#json"
 */
@NullMarked
package network.wcn.wire.json;

import org.jspecify.annotations.NullMarked;
