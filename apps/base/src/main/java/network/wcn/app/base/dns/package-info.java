/** Links to servers that the settings know by a host name. */
@NullMarked
package network.wcn.app.base.dns;

import org.jspecify.annotations.NullMarked;
