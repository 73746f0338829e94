/** Turns calls of the API into operations: encryption, batches, scans and queued updates. */
@NullMarked
package network.wcn.client.internal.operation;

import org.jspecify.annotations.NullMarked;
