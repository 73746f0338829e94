/**
 * What the two servers share: settings, metrics, HTTP, logs, start and stop.
 *
 * <p>Nothing here knows of records or of the cluster. Start reading at {@link
 * network.wcn.app.base.lifecycle.ServerProcess}.
 */
@NullMarked
package network.wcn.app.base;

import org.jspecify.annotations.NullMarked;
