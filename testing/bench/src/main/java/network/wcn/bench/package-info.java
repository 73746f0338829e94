/**
 * The {@code wcn} command for developers: test networks on this machine, benchmarks and
 * simulations.
 */
@NullMarked
package network.wcn.bench;

import org.jspecify.annotations.NullMarked;
