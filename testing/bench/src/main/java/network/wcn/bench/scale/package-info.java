/**
 * Measures what one machine of a large network pays for its share of the work, without running the
 * others. Read {@link network.wcn.bench.scale.ScaleCommand} first, then {@code PeerNetwork}.
 */
@NullMarked
package network.wcn.bench.scale;

import org.jspecify.annotations.NullMarked;
