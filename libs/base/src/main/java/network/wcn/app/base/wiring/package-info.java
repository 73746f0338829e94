/**
 * Provides what nodes and databases both need, such as clocks and the network transport, with
 * Dagger.
 */
@NullMarked
package network.wcn.app.base.wiring;

import org.jspecify.annotations.NullMarked;
