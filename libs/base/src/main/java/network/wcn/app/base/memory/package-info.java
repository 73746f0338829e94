/**
 * Keeps a server within its memory: {@code MemoryBudget} sizes buffers, caches and queues, and
 * {@code RealMemoryBreaker} limits their sum.
 */
@NullMarked
package network.wcn.app.base.memory;

import org.jspecify.annotations.NullMarked;
