/** The HTTP server, and the port for health and metrics. */
@NullMarked
package network.wcn.app.base.http;

import org.jspecify.annotations.NullMarked;
