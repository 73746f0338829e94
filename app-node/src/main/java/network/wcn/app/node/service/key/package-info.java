/**
 * Keeps a node from dialling addresses that a wrong cluster key has produced. The rules are in
 * {@link network.wcn.domain.membership.key.KeyEvidence}.
 *
 * <p>Start reading at {@link network.wcn.app.node.service.key.ClusterKeyGuard}.
 */
@NullMarked
package network.wcn.app.node.service.key;

import org.jspecify.annotations.NullMarked;
