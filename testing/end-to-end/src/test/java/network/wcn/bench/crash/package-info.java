/**
 * Checks that databases lose and change nothing when they are killed, run out of disk or are
 * damaged.
 */
@NullMarked
package network.wcn.bench.crash;

import org.jspecify.annotations.NullMarked;
