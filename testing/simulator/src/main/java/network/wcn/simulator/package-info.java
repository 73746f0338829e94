/**
 * A deterministic simulator. It runs a whole network on one thread, using the production state
 * machines with simulated disks, clocks and links.
 *
 * <p>Links lose, delay, duplicate and reorder messages. Start at {@link
 * network.wcn.simulator.Plan}. Everything random comes from the seed, so a failing run replays
 * exactly.
 */
@NullMarked
package network.wcn.simulator;

import org.jspecify.annotations.NullMarked;
