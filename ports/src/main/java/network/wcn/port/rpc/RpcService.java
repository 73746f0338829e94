package network.wcn.port.rpc;

import java.net.InetAddress;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;

/** An API that a server offers: decides who may connect, and answers calls. */
public interface RpcService extends CallHandler {
  Api api();

  /** Decides whether {@code peer}, which is already authenticated, may connect. Must not block. */
  Admission admit(PeerId peer, InetAddress address);
}
