/**
 * Moves data between operators: which shards to copy from whom, when, and how fast.
 *
 * <p>Start reading at {@link network.wcn.domain.transfer.MigrationDriver} for migrations, and at
 * {@link network.wcn.domain.replica.Replica} for when a database that was empty may vote.
 */
@NullMarked
package network.wcn.domain.transfer;

import org.jspecify.annotations.NullMarked;
