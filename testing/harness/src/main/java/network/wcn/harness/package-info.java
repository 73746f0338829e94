/** What the tests of all modules share: waiting for a condition, random seeds and tiers. */
@NullMarked
package network.wcn.harness;

import org.jspecify.annotations.NullMarked;
