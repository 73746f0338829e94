package network.wcn.adapter.quic;

import java.net.InetAddress;

/** Admits every address. */
public interface OpenAcceptor extends QuicStack.Acceptor {
  @Override
  default boolean ignores(InetAddress address) {
    return false;
  }

  @Override
  default boolean admits(InetAddress address) {
    return true;
  }
}
