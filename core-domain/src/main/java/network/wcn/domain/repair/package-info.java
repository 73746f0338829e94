/**
 * Full repair between replicas, and the rule for when a tombstone may be purged.
 *
 * <p>A tombstone that is purged before every replica has it lets the deleted value come back. So a
 * database purges a tombstone only if it was a day old at each of these times:
 *
 * <ol>
 *   <li>The trusted time, which never passes the latest write, and follows a clock jump or a
 *       downtime of more than 30 minutes only after at least 13 hours ({@code
 *       GcClock.expirySeconds}). Only {@code wcn db compact --trust-clock} skips that wait.
 *   <li>For every peer, the time up to which a repair has confirmed that the peer has the old
 *       records of all replicas ({@code RepairHistory.tombstoneSeconds}). A peer is another
 *       operator that shares a shard with this database. GC waits for that however long it takes.
 * </ol>
 *
 * <p>The header that an expired value leaves is purged by the same rule. A running server purges no
 * tombstone during a rebuild or a migration, or while nodes have checked in but not yet reported a
 * repair history ({@link network.wcn.domain.repair.DatabaseGc#tick}).
 *
 * <p>In compatible mode, GC does not wait for a peer without full repair, because a majority
 * outvotes it. If the database's own nodes run no repairs, only condition 1 applies ({@code
 * ReferenceGc}).
 *
 * <p>Start at {@link network.wcn.domain.repair.DatabaseGc#tick}, which combines these conditions
 * into the {@link network.wcn.domain.record.GcCutoff} that the storage engine applies. The evidence
 * comes from a node: {@link network.wcn.domain.repair.RepairDriver} runs a {@link
 * network.wcn.domain.repair.RepairSession} with each peer, and reports the results to its database.
 */
@NullMarked
package network.wcn.domain.repair;

import org.jspecify.annotations.NullMarked;
