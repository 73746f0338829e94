/**
 * Tells operators how the node and the network are: health, status pages, metrics and the doctor.
 *
 * <p>Start reading at {@link network.wcn.app.node.service.status.NodeHealth}.
 */
@NullMarked
package network.wcn.app.node.service.status;

import org.jspecify.annotations.NullMarked;
