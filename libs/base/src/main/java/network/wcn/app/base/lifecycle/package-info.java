/** How a server starts and stops. */
@NullMarked
package network.wcn.app.base.lifecycle;

import org.jspecify.annotations.NullMarked;
