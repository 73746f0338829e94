/**
 * The transport between servers in one process. Begin with {@link
 * network.wcn.adapter.memory.MemoryTransport}.
 */
@NullMarked
package network.wcn.adapter.memory;

import org.jspecify.annotations.NullMarked;
