/** The settings of an oracle. */
@NullMarked
package network.wcn.app.oracle.settings;

import org.jspecify.annotations.NullMarked;
