package network.wcn.adapter.quic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.ErrorResponses;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;

class ErrorResponseTest extends RpcFixture {
  private final CountingMetrics metrics = new CountingMetrics();

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return QuicLibrary.chosen().open(QuicSettings.of(identity).withMetrics(metrics, false));
  }

  @Test
  void bothEndsCountAnErrorResponseAndNoOther() {
    Bytes error = StorageCodec.encodeResponse(StorageResponse.of(Refusal.unauthorized()));
    RpcLink echo = openLink(serve(TestService.database()).port());

    answerTo(echo, StorageCodec.encodeResponse(StorageResponse.of(new Answer.Cardinality(1))));
    answerTo(echo, error);

    assertEquals(1, metrics.count("wcn_rpc_server_error_responses"));
    assertEquals(1, metrics.count("wcn_rpc_client_error_responses"));
    assertEquals(Optional.of("Unauthorized"), ErrorResponses.kindOf(StorageMethod.GET, error));
  }
}
