package network.wcn.adapter.evm;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.wcn.adapter.evm.rpc.DirectRpc;
import network.wcn.adapter.evm.rpc.Hex;
import network.wcn.adapter.evm.rpc.JsonRpc;
import network.wcn.domain.identity.OperatorId;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import network.wcn.tck.process.TestTier;

/** Runs the {@code geth} on the path in developer mode, without peers. */
final class Geth implements AutoCloseable {
  static final long CHAIN_ID = 1_337;

  /** A tip in wei that only the transactions of {@link #fund} pay. */
  static final long HIGH_TIP = 10_000_000_000_000L;

  /** The account that developer mode unlocks. */
  private static final String DEVELOPER = "0x71562b71999873db5b286df957af199ec94617f7";

  private final int port = TestPorts.reserve();
  private final JsonRpc rpc = new DirectRpc(url());
  private final ChildProcess process;

  Geth(String... options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "geth",
                "--dev",
                "--rpc.rangelimit=5",
                "--nat=none",
                "--ipcdisable",
                "--verbosity=1",
                "--gpo.maxprice=1000000",
                "--http",
                "--http.addr=127.0.0.1",
                "--http.api=eth,miner,txpool",
                "--http.port=" + port,
                "--ws",
                "--ws.addr=127.0.0.1",
                "--ws.api=eth",
                "--ws.port=" + port));
    command.addAll(List.of(options));
    try {
      process = ChildProcess.start(new ProcessBuilder(command));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    await("geth starts").ignoreExceptions().until(() -> !rpc.call("eth_accounts").isEmpty());
  }

  /**
   * Starts a chain with the rules of Osaka. Developer mode otherwise has the storage prices of a
   * later fork (EIP-8037), at which the batches of {@link DeploymentGas} exceed a transaction.
   */
  static Geth atOsaka(Path directory) throws IOException, InterruptedException {
    Path file = directory.resolve("genesis.json");
    Process dump =
        new ProcessBuilder("geth", "--dev", "dumpgenesis").redirectOutput(file.toFile()).start();
    assertThat(dump.waitFor()).isZero();
    ObjectNode genesis = (ObjectNode) Vectors.readFile(file);
    genesis.put("gasLimit", Hex.of(60_000_000));
    genesis.withObjectProperty("config").remove(List.of("amsterdamTime", "bogotaTime"));
    genesis
        .withObjectProperty("alloc")
        .putObject(DEVELOPER)
        .put("balance", Hex.of(BigInteger.TEN.pow(30)));
    Files.writeString(file, genesis.toString());
    ChildProcess.run(new ProcessBuilder("geth", "init", "--datadir=" + directory, file.toString()));
    return new Geth("--datadir=" + directory);
  }

  static boolean isWanted() {
    return TestTier.isLong() && ChildProcess.isOnPath("geth");
  }

  int port() {
    return port;
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + port);
  }

  void fund(OperatorId account) {
    rpc.call(
        "eth_sendTransaction",
        Map.of(
            "from",
            DEVELOPER,
            "to",
            account.toString(),
            "value",
            Hex.of(BigInteger.TEN.pow(21)),
            "maxPriorityFeePerGas",
            Hex.of(HIGH_TIP)));
    await()
        .until(() ->
            TestChain.number(rpc.call("eth_getBalance", account.toString(), "latest")).signum()
                > 0);
  }

  void mineAnyTip() {
    rpc.call("miner_setGasPrice", "0x1");
  }

  @Override
  public void close() {
    rpc.close();
    process.close();
  }
}
