/**
 * Data that the contract stores without reading it: operators with encrypted addresses, and network
 * settings. Begin with {@link network.wcn.wire.onchain.OperatorDataCodec}.
 *
 * @see "docs/internals/contract.md#operator-data"
 */
@NullMarked
package network.wcn.wire.onchain;

import org.jspecify.annotations.NullMarked;
