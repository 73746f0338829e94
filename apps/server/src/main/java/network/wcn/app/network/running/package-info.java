/** Inspects and changes a running network. */
@NullMarked
package network.wcn.app.network.running;

import org.jspecify.annotations.NullMarked;
