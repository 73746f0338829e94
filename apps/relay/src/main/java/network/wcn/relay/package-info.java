/**
 * {@code wcn relay}: carries the messages of WalletConnect's apps and wallets, with mailboxes and a
 * routing table in the network. {@link network.wcn.relay.RelayServer} puts the parts together; the
 * rules begin at {@link network.wcn.relay.rules.TopicState}.
 */
@NullMarked
package network.wcn.relay;

import org.jspecify.annotations.NullMarked;
