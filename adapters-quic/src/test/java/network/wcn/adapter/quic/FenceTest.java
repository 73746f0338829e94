package network.wcn.adapter.quic;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FenceTest extends RpcFixture {
  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return QuicLibrary.chosen().open(QuicSettings.of(identity));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eitherEndClosesAConnectionAndRefusesNewOnesWhileItsFenceStands(boolean isAtServer) {
    RpcTransport server = serverTransport();
    RpcTransport client = clientTransport();
    int port = server.serve(roomyServer(0), List.of(TestService.database())).port();
    RpcLink link = client.dial(target(port), patientLink());
    assertThat(link.awaitOpen(in(LONG))).isTrue();
    List<Optional<Release>> announcements = new CopyOnWriteArrayList<>();
    PeerFence fence =
        (_, _, announced) -> {
          announcements.add(announced);
          return Optional.of("is too old");
        };

    (isAtServer ? server : client).addFence(fence);

    await().until(() -> announcements.size() >= 3);
    assertThat(link.isOpen()).isFalse();
    assertThat(announcements).containsOnly(Optional.of(ReleaseFence.OWN));

    (isAtServer ? server : client).removeFence(fence);

    assertThat(link.awaitOpen(in(LONG))).isTrue();
  }
}
