/** Decides whether a cluster key is the one that the network uses. */
@NullMarked
package network.wcn.domain.membership.key;

import org.jspecify.annotations.NullMarked;
