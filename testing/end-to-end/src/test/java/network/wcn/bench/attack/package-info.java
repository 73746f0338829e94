/** Checks that nodes withstand attacks by unknown peers. */
@NullMarked
package network.wcn.bench.attack;

import org.jspecify.annotations.NullMarked;
