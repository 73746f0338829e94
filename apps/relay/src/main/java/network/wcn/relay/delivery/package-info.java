/**
 * Runs the rules: turns requests into reads and writes of the store, wake-ups and pushes. Store,
 * wake-ups, connections and clock are interfaces, and everything happens on one thread, so a test
 * can replay any history from a seed. Begin with {@link network.wcn.relay.delivery.Relay}.
 */
@NullMarked
package network.wcn.relay.delivery;

import org.jspecify.annotations.NullMarked;
