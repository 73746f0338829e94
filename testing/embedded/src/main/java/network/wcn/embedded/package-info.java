/** Runs the real single-machine server for an application's tests. */
@NullMarked
package network.wcn.embedded;

import org.jspecify.annotations.NullMarked;
