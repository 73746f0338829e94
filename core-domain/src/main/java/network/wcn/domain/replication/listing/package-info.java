/** How a replica finds the keys of a namespace, and how pages of them are cut. */
@NullMarked
package network.wcn.domain.replication.listing;

import org.jspecify.annotations.NullMarked;
