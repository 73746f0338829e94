/**
 * {@code wcn network}: makes, grows and mends a private network of machines that run {@code wcn
 * server}. The owner's {@link network.wcn.app.network.plan.NetworkPlan} says what the network shall
 * be. A command changes the plan and stores it; then {@code Rollout} changes the network until it
 * agrees. So an interrupted command can be repeated.
 */
@NullMarked
package network.wcn.app.network;

import org.jspecify.annotations.NullMarked;
