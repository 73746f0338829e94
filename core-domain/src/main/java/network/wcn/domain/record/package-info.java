/**
 * Stored records: versions, expirations, the last-write-wins merge, and tombstone GC.
 *
 * <p>Start at {@link network.wcn.domain.record.StoredRecord} for the merge. {@link
 * network.wcn.domain.record.Retention} and {@link network.wcn.domain.record.GcCutoff} decide when a
 * tombstone may be purged.
 */
@NullMarked
package network.wcn.domain.record;

import org.jspecify.annotations.NullMarked;
