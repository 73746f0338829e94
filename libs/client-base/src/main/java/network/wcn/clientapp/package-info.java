/**
 * What servers share that are clients of the network: settings, the connection to the network, a
 * TCP listener, health and checks. Begin with {@link network.wcn.clientapp.ClientApp}.
 */
@NullMarked
package network.wcn.clientapp;

import org.jspecify.annotations.NullMarked;
