/**
 * The content and format of a database's manifest. The package {@code store} reads and saves it.
 */
@NullMarked
package network.wcn.app.db.manifest;

import org.jspecify.annotations.NullMarked;
