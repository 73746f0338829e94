/** Starts other processes for tests, reserves their ports, and runs commands in-process. */
@NullMarked
package network.wcn.tck.process;

import org.jspecify.annotations.NullMarked;
