package network.wcn.adapter.quic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Makes calls while Linux believes that the path carries only 600 bytes, as it does after an ICMP
 * message. Needs user namespaces and {@code ip}: the route is changed in a network of its own.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class LowPathMtuIT {
  private static final String LOWER_MTU =
      "ip link set lo up && ip route replace table local local 127.0.0.1 dev lo mtu 600"
          + " && exec \"$@\"";

  @Test
  void clientsAndServersSendPacketsOfTheMinimumSizeAnyway() throws Exception {
    ProcessBuilder calls = ChildProcess.java(Calls.class);
    calls.command().addAll(0, List.of("unshare", "-rn", "sh", "-c", LOWER_MTU, "sh"));

    try (ChildProcess process = ChildProcess.start(calls)) {
      assertEquals(0, process.awaitExit(), () -> String.join("\n", process.lines()));
    }
  }

  static final class Calls extends RpcFixture {
    @Override
    protected RpcTransport newTransport(SecretKey identity) {
      return QuicLibrary.NETTY.open(QuicSettings.of(identity), 2);
    }

    void main() {
      RpcLink link = openLink(serve(TestService.database()).port());
      assertEquals(pattern(50_000), answerTo(link, pattern(50_000)));
    }
  }
}
