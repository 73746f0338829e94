/** Converts the data of earlier releases, and refuses their settings that no longer exist. */
@NullMarked
package network.wcn.gateway.upgrade;

import org.jspecify.annotations.NullMarked;
