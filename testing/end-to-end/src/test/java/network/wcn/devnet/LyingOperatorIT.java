package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.Output;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Uses verified namespaces while one of five operators lies, and while another takes its place. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class LyingOperatorIT {
  private static final int LIAR = 5;
  private static final int RECORDS = 50;

  @TempDir private Path directory = Path.of("");

  @Test
  void noAnswerIsWrongAndNoOperationFails() throws IOException, InterruptedException {
    try (TestDevnet network = new TestDevnet(directory, "--chain", "raft", "--voters", "1")) {
      network.shortenWaits();
      network.allowVerifiedNamespaces();
      CommandRun _ = network.devnet("kill", LIAR + "/node-1");
      CommandRun _ = network.devnet("kill", LIAR + "/node-2");
      String file = network.devnet().network().file().toString();
      try (ChildProcess liar = ChildProcess.start(LyingNode.class, file, String.valueOf(LIAR))) {
        var _ = liar.awaitLine(Pattern.compile(LyingNode.SERVING));

        bench(network);
        replaceTheLiar(network);
      }
    }
  }

  private static void bench(TestDevnet network) {
    String load = "bench --namespace verified --verify --json --callers 8 --keys 5 --fields 20";
    CommandRun run = network.owner((load + " --reads 60 --duration 10").split(" ", -1));

    System.out.println(run.told());
    JsonNode row = run.json().get("rows").get(0);
    assertEquals(0, row.get("wrong_answers").asInt());
    assertEquals("{}", row.get("errors").toString());
    assertTrue(row.get("operations_per_second").asDouble() > 0);
    assertTrue(network.metric(ServerName.database(1), "wcn_db_forged_records") > 0);
  }

  /** The joiner copies from the liar, and gets the true records from witnesses. */
  private static void replaceTheLiar(TestDevnet network) throws InterruptedException {
    NetworkChanges changes =
        new NetworkChanges(network.devnet(), Output.of(CommandShell.of(new DevnetCommand())));
    try (WcnClient client = connect(network)) {
      Records records = client.verifiedNamespace(SecretKey.random());
      TestDevnet.write(records, RECORDS);
      int joiner = changes.add();

      try (VerifiedLoad _ =
          new VerifiedLoad(
              network, "--namespace", "verified", "--callers", "1", "--duration", "10")) {
        changes.handOver(LIAR, joiner);
      }

      assertTrue(network.metric(ServerName.database(joiner), "wcn_db_forged_records") >= RECORDS);
      assertHoldsAll(network.file().operators().getLast(), records.async().namespace());
      for (int i = 0; i < RECORDS; i++) {
        assertEquals(Optional.of("value-" + i), records.getString("key-" + i));
      }
    }
  }

  private static WcnClient connect(TestDevnet network) {
    return network
        .clientBuilder()
        .clusterKey(ClusterKey.parse(network.file().encryptionKey()))
        .connect();
  }

  /** Asks the database itself, since a read of a client would write back what it lacks. */
  private static void assertHoldsAll(DevnetFile.Operator operator, Namespace namespace)
      throws InterruptedException {
    DevnetFile.Server database = operator.database();
    var address = new InetSocketAddress(database.address(), database.primaryPort());
    SecretKey nodeKey = SecretKey.parse(operator.nodes().getFirst().secretKey());
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(nodeKey))) {
      RpcLink link =
          transport.dial(
              new LinkTarget(PeerId.parse(database.peerId()), address, Api.DATABASE),
              LyingNode.LINK);
      assertTrue(link.awaitOpen(LyingNode.soon()));
      for (int i = 0; i < RECORDS; i++) {
        Operation get = new Operation.Get(new RecordKey.Single(namespace, Bytes.utf8("key-" + i)));
        Bytes request = StorageCodec.encodeRequest(StorageRequest.ofClient(get));
        StorageResponse response =
            StorageCodec.decodeResponse(
                StorageMethod.GET, link.callAndWait(StorageMethod.GET, request, LyingNode.soon()));
        assertTrue(
            response instanceof StorageResponse.Succeeded(Answer.Found(var found), _)
                && found.isPresent(),
            get + ": " + response);
      }
    }
  }
}
