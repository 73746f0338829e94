package network.wcn.port.rpc;

import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;

/** A streaming call, as the server sees it: who calls, which method, and the frames. */
public record InboundStream(PeerId peer, RpcMethod method, FrameStream frames) {}
