/** Full repair: catches up on missed writes, and collects the evidence for tombstone GC. */
@NullMarked
package network.wcn.app.node.service.repair;

import org.jspecify.annotations.NullMarked;
