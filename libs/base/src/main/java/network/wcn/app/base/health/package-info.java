/**
 * The checks that status commands, doctors, the status page and the alerts share. Start at {@link
 * network.wcn.app.base.health.HealthCheck}.
 */
@NullMarked
package network.wcn.app.base.health;

import org.jspecify.annotations.NullMarked;
