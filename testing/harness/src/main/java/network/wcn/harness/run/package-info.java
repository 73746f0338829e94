/**
 * Runs a tier of tests after Maven has compiled them. Start at {@link
 * network.wcn.harness.run.TestRun}.
 *
 * <p>Maven tests a module only after all modules that it uses have passed, which leaves cores idle
 * and lets one failure hide the others. Here no module waits for another.
 */
@NullMarked
package network.wcn.harness.run;

import org.jspecify.annotations.NullMarked;
