/**
 * Shares CPU time and memory fairly between the scripts of all users and connections. Begin with
 * {@code ScriptScheduler}.
 *
 * @see "docs/internals/scripts.md#scheduling"
 */
@NullMarked
package network.wcn.gateway.scheduler;

import org.jspecify.annotations.NullMarked;
