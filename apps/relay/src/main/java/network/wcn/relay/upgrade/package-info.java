/** Converts the records of earlier releases. */
@NullMarked
package network.wcn.relay.upgrade;

import org.jspecify.annotations.NullMarked;
