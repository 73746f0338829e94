/**
 * The HTTP port for operators: health, status, backups and garbage collection.
 *
 * <p>Start reading at {@link network.wcn.app.db.admin.AdminServer}.
 *
 * @see "docs/reference/http.md#admin-port"
 */
@NullMarked
package network.wcn.app.db.admin;

import org.jspecify.annotations.NullMarked;
