/**
 * Detects disk problems of a running database, reports them, and recovers. Read {@link
 * network.wcn.app.db.health.StoreHealth} first.
 */
@NullMarked
package network.wcn.app.db.health;

import org.jspecify.annotations.NullMarked;
