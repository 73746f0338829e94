/** How replicas find the records in which they differ, without a read of a client. */
@NullMarked
package network.wcn.domain.replication.comparison;

import org.jspecify.annotations.NullMarked;
