/** Estimates the network's time, and gives writes their versions. */
@NullMarked
package network.wcn.client.internal.time;

import org.jspecify.annotations.NullMarked;
