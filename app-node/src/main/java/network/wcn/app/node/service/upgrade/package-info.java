/** What a node does only while servers of the previous release may be running. */
@NullMarked
package network.wcn.app.node.service.upgrade;

import org.jspecify.annotations.NullMarked;
