/**
 * Copies a database of the reference implementation into a directory of ours, and back.
 *
 * <p>Start reading at {@link network.wcn.app.db.switching.DatabaseCopy}. The rules are in {@code
 * network.wcn.domain.switching}.
 *
 * @see "docs/deploy/switching.md"
 */
@NullMarked
package network.wcn.app.db.switching;

import org.jspecify.annotations.NullMarked;
