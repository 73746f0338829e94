/** Which replicas an operation asks, and how many of them are enough, also during a migration. */
@NullMarked
package network.wcn.domain.replication.quorum;

import org.jspecify.annotations.NullMarked;
