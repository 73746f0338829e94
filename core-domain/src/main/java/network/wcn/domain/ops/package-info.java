/**
 * Decisions about running a database: when to make backups, which to keep, when to clean up. These
 * are pure functions; {@code app-db} carries out their decisions.
 *
 * <p>Start reading at {@link network.wcn.domain.ops.BackupPolicy}.
 *
 * @see "docs/operate/backup.md#database-backups"
 */
@NullMarked
package network.wcn.domain.ops;

import org.jspecify.annotations.NullMarked;
