/** The description of a private network: its machines, clients and keys. */
@NullMarked
package network.wcn.app.network.plan;

import org.jspecify.annotations.NullMarked;
