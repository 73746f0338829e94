/** Helpers for threads: reporting of fatal errors, and a shared limit on repairs. */
@NullMarked
package network.wcn.port.thread;

import org.jspecify.annotations.NullMarked;
