/** Converts the records of earlier releases. */
@NullMarked
package network.wcn.relay.migration;

import org.jspecify.annotations.NullMarked;
