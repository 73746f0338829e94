/** Decides whether a node's knowledge of the chain is up to date. */
@NullMarked
package network.wcn.domain.membership.tracking;

import org.jspecify.annotations.NullMarked;
