/**
 * Records in the form in which databases exchange them.
 *
 * <p>Start reading at {@link network.wcn.wire.stored.StoredValue}. How an engine lays out its files
 * is its own business; this is what leaves a database.
 *
 * @see "docs/internals/protocol.md#stored-form"
 */
@NullMarked
package network.wcn.wire.stored;

import org.jspecify.annotations.NullMarked;
