/** The settings of a node, read from its environment. */
@NullMarked
package network.wcn.app.node.settings;

import org.jspecify.annotations.NullMarked;
