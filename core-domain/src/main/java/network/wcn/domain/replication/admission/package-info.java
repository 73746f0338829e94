/** Which operations a coordinator refuses before it asks a replica. */
@NullMarked
package network.wcn.domain.replication.admission;

import org.jspecify.annotations.NullMarked;
