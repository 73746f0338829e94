package network.wcn.cli.transport;

import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.RpcService;
import network.wcn.wire.storage.StorageCodec;

/**
 * A fake database, to test the network without one: it accepts every write and stores nothing. Any
 * peer may connect.
 */
public record NoOpStorage(Function<Operation.Read, StorageResponse> reads) implements RpcService {
  @Override
  public Api api() {
    return Api.DATABASE;
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    return new Admission.Accepted(PeerClass.NODE);
  }

  @Override
  public void serve(InboundCall call) {
    Operation operation = StorageCodec.decodeRequest(call.method(), call.request()).operation();
    call.answer(
        StorageCodec.encodeResponse(
            switch (operation) {
              case Operation.Write _ -> StorageResponse.of(Answer.Done.INSTANCE);
              case Operation.Read read -> reads.apply(read);
              case Operation.Extension _ ->
                  StorageResponse.of(new Answer.Expires(Optional.empty()));
            }));
  }
}
