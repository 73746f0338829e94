package network.wcn.adapter.quic;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.rpc.RecordedOutcome;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks what connections do when the process at their other end is killed, frozen or started anew.
 * There is one client of each QUIC library.
 */
@ParameterizedClass
@EnumSource(QuicLibrary.class)
@Extended
class PeerDeathIT extends RpcFixture {
  private static final Pattern PORT = Pattern.compile("^\\d+$");
  private static final SecretKey KWIK_KEY = key(3);

  private final QuicLibrary server;

  PeerDeathIT(QuicLibrary server) {
    this.server = server;
  }

  private final List<ChildProcess> processes = new ArrayList<>();

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    QuicLibrary client = identity.equals(KWIK_KEY) ? QuicLibrary.KWIK : QuicLibrary.NETTY;
    return client.open(QuicSettings.of(identity));
  }

  @AfterEach
  void endProcesses() {
    processes.forEach(ChildProcess::close);
  }

  private List<RpcLink> openLinks(int port) {
    List<RpcLink> links =
        Stream.of(CLIENT_KEY, KWIK_KEY)
            .map(client -> transport(client).dial(target(port), patientLink()))
            .toList();
    links.forEach(this::awaitOpen);
    return links;
  }

  private void awaitOpen(RpcLink link) {
    assertTrue(link.awaitOpen(in(LONG)), "the link opens");
  }

  private List<RecordedOutcome> callAll(List<RpcLink> links, RpcMethod method) {
    return links.stream().map(link -> call(link, method, Bytes.utf8("x"))).toList();
  }

  @Test
  void aKilledPeerIsNoticedLongBeforeTheDeadlineAndItsSuccessorIsFound() throws Exception {
    Started first = start(0);
    List<RpcLink> links = openLinks(first.port());
    List<RecordedOutcome> unanswered = callAll(links, StorageMethod.SET);

    first.process().kill();

    for (RecordedOutcome call : unanswered) {
      assertNotEquals(LinkException.Kind.TIMEOUT, call.fault().kind());
    }
    for (RecordedOutcome call : callAll(links, StorageMethod.GET)) {
      assertNotEquals(LinkException.Kind.TIMEOUT, call.fault().kind());
    }
    start(first.port());
    links.forEach(this::awaitOpen);
    for (RecordedOutcome call : callAll(links, StorageMethod.GET)) {
      assertEquals(Bytes.utf8("x"), call.answer());
    }
  }

  @Test
  void aFrozenPeerIsSuspectedAndTrustedAgainWhenItThaws() throws Exception {
    Started peer = start(0);
    List<RpcLink> links = openLinks(peer.port());
    signal("-STOP", peer.process());

    List<RecordedOutcome> waiting = callAll(links, StorageMethod.GET);
    links.forEach(PeerDeathIT::awaitClosed);
    for (RecordedOutcome call : callAll(links, StorageMethod.GET)) {
      assertEquals(LinkException.Kind.NOT_CONNECTED, call.fault().kind());
    }
    signal("-CONT", peer.process());

    links.forEach(this::awaitOpen);
    for (RecordedOutcome call : waiting) {
      assertEquals(Bytes.utf8("x"), call.answer());
    }
  }

  private static void awaitClosed(RpcLink link) {
    await().until(() -> !link.isOpen());
  }

  private static void signal(String signal, ChildProcess process)
      throws IOException, InterruptedException {
    int status = new ProcessBuilder("kill", signal, "" + process.handle().pid()).start().waitFor();
    assertEquals(0, status);
  }

  private Started start(int port) throws IOException, InterruptedException {
    ChildProcess process = ChildProcess.start(EchoServer.class, "" + port, server.toString());
    processes.add(process);
    return new Started(process, Integer.parseInt(process.awaitLine(PORT).group()));
  }

  private record Started(ChildProcess process, int port) {}
}
