/** Reads the machines' health pages. */
@NullMarked
package network.wcn.app.network.health;

import org.jspecify.annotations.NullMarked;
