/** What a database answers to a read: records, pages, counts and their digests. */
@NullMarked
package network.wcn.domain.replication.reads;

import org.jspecify.annotations.NullMarked;
