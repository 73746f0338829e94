/** Opens connections to a chain or to voters, with the adapter that fits. */
@NullMarked
package network.wcn.cli.wiring;

import org.jspecify.annotations.NullMarked;
