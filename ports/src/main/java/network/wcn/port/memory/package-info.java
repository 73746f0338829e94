/** Lets adapters ask whether the process has memory for a large message. */
@NullMarked
package network.wcn.port.memory;

import org.jspecify.annotations.NullMarked;
