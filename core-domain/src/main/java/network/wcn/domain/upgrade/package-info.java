/**
 * Converts what earlier releases, or a network in compatible mode, have stored. Only this package
 * interprets those formats.
 *
 * <ul>
 *   <li>{@link network.wcn.domain.upgrade.RangeWrites} runs in a database, before it serves.
 *   <li>{@link network.wcn.domain.upgrade.MapConversion} is an atomic update. Nodes run it for all
 *       maps in the background, and at once for a map that a client asks for.
 * </ul>
 *
 * <p>Both can be interrupted and repeated. {@link network.wcn.domain.upgrade.GivenUpReplicas}
 * decides which replicas of an earlier release have to be rebuilt.
 */
@NullMarked
package network.wcn.domain.upgrade;

import org.jspecify.annotations.NullMarked;
