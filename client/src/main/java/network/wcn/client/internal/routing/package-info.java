/** Sends each operation to a node, and retries it. */
@NullMarked
package network.wcn.client.internal.routing;

import org.jspecify.annotations.NullMarked;
