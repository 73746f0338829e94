/** Full repair between replicas, and the evidence that it provides for tombstone GC. */
@NullMarked
package network.wcn.domain.repair;

import org.jspecify.annotations.NullMarked;
