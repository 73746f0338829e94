/** Calls replicas directly, without a coordinator. */
@NullMarked
package network.wcn.client.internal.direct;

import org.jspecify.annotations.NullMarked;
