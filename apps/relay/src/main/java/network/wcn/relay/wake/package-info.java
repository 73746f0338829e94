/** Carries wake-ups between relays, over UDP. */
@NullMarked
package network.wcn.relay.wake;

import org.jspecify.annotations.NullMarked;
