/** Follows the finalized and the required release, and tells commands what an operator runs. */
@NullMarked
package network.wcn.app.node.service.release;

import org.jspecify.annotations.NullMarked;
