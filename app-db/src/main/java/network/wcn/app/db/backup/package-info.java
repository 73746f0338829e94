/**
 * Makes and restores backups of a running database.
 *
 * <p>A backup, or dump, is a ZIP file of the database's directory and a {@code manifest.json} with
 * the SHA-256 of every file. With a secret it is encrypted, and {@code manifest.mac} proves that
 * nobody without the secret has changed it. So it can be opened without this program:
 *
 * <pre>
 *  openssl enc -d -aes-256-ctr -pbkdf2 -iter 600000 -md sha256 -pass file:SECRET -in DUMP -out x.zip
 * </pre>
 *
 * <p>Start reading at {@link network.wcn.app.db.backup.Backups}.
 *
 * @see "docs/operate/backup.md#database-backups"
 */
@NullMarked
package network.wcn.app.db.backup;

import org.jspecify.annotations.NullMarked;
