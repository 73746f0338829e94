package network.wcn.app.db.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Inet4Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.app.base.input.Host;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;

class AdminPortTest {
  private final List<Inet4Address> addresses = new CopyOnWriteArrayList<>();
  private final List<String> opened = new CopyOnWriteArrayList<>();

  private AdminPort open(int port, boolean isChosen) {
    Host host = new Host("admin.test", _ -> List.copyOf(addresses));
    return new AdminPort(
        new AdminSettings(port, isChosen, host, Optional.empty(), false),
        address -> {
          AdminServer server = new AdminServer(address, Map.of(), Ticker.system());
          opened.add(address.getHostString());
          return server;
        });
  }

  @Test
  void itOpensWhenItsNameResolvesAndFollowsIt() {
    try (AdminPort admin = open(0, true)) {
      assertEquals(OptionalInt.empty(), admin.port());

      for (String address : List.of("127.0.0.1", "127.0.0.1", "127.0.0.2")) {
        addresses.clear();
        addresses.add(Inet4Address.ofLiteral(address));
        admin.checkAgain();
      }

      assertEquals(List.of("127.0.0.1", "127.0.0.2"), opened);
    }
  }

  @Test
  void anAddressThatTheMachineGetsLaterIsWaitedFor() {
    AtomicBoolean isThere = new AtomicBoolean();
    AdminSettings settings =
        new AdminSettings(0, false, Host.parse("192.0.2.1"), Optional.empty(), false);
    AdminPort.Opener opener =
        _ -> {
          if (!isThere.get()) {
            throw new IOException("Cannot assign requested address");
          }
          return new AdminServer(Host.parse("127.0.0.1").at(0), Map.of(), Ticker.system());
        };
    try (AdminPort admin = new AdminPort(settings, opener)) {
      isThere.set(true);
      admin.checkAgain();

      assertTrue(admin.port().isPresent());
    }
  }

  @Test
  void aTakenPortFailsTheStartOnlyIfItWasChosen() {
    addresses.add(Inet4Address.ofLiteral("127.0.0.1"));
    try (AdminPort first = open(0, true);
        AdminPort second = open(first.port().orElseThrow(), false)) {
      assertEquals(OptionalInt.empty(), second.port());
      assertThrows(StartException.class, () -> open(first.port().orElseThrow(), true));
    }
  }
}
