/**
 * Lets a node use its database only while that is the right one: of its network and operator, and
 * the only one in use. The rules are in {@link network.wcn.domain.instance}.
 *
 * <p>Start reading at {@link network.wcn.app.node.service.instance.DatabaseGateKeeper}.
 */
@NullMarked
package network.wcn.app.node.service.instance;

import org.jspecify.annotations.NullMarked;
