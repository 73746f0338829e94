/** Opens an oracle's adapters. */
@NullMarked
package network.wcn.app.oracle.wiring;

import org.jspecify.annotations.NullMarked;
