/** Converts the data of earlier releases, and refuses their settings that no longer exist. */
@NullMarked
package network.wcn.gateway.migration;

import org.jspecify.annotations.NullMarked;
