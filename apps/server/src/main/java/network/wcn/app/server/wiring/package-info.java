/** Puts the servers of a machine together, and connects its node and database in memory. */
@NullMarked
package network.wcn.app.server.wiring;

import org.jspecify.annotations.NullMarked;
