/** Reports operations and attempts to metrics and observers. */
@NullMarked
package network.wcn.client.internal.listener;

import org.jspecify.annotations.NullMarked;
