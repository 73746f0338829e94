package network.wcn.client.acceptance;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.client.ClientConfig;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Genesis;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.ChainProvider;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the example adapters as outside projects. The long tier also runs them in the packaged
 * server.
 */
@Extended
@Timeout(1800)
class InstalledAdaptersIT {
  private static final Path PACKAGE = Examples.ROOT.resolve("packaging/target/wcn-server");
  private static final Pattern RUNNING = Pattern.compile("The server is running");

  /** One Maven run builds both examples, to save time. */
  private static final String BOTH =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>com.example</groupId><artifactId>both</artifactId><version>1</version>
        <packaging>pom</packaging>
        <modules><module>engine</module><module>chain</module></modules>
      </project>
      """;

  /** Outside the long tier, the kit's other tests run only on our own adapters. */
  private static final String TESTS =
      Boolean.getBoolean("wcn.long")
          ? "-DfailIfNoTests"
          : "-Dtest=*Test#theKeyValueStore*+everyCallActs*";

  private static Path engine;
  private static Path chain;

  @TempDir private Path directory;

  @BeforeAll
  static void buildTheExamples(@TempDir Path both) throws IOException, InterruptedException {
    engine = Examples.copy("sqlite-engine", both.resolve("engine"));
    chain = Examples.copy("folder-chain", both.resolve("chain"));
    Files.writeString(both.resolve("pom.xml"), BOTH);
    Examples.build(both, TESTS);
  }

  @Test
  void anAdapterShipsNoJarThatTheServerHas() throws IOException {
    assertThat(FileTree.namesIn(engine.resolve("target/lib")))
        .hasSize(2)
        .allMatch(name -> name.startsWith("sqlite-"));
    assertThat(FileTree.namesIn(chain.resolve("target/lib")))
        .containsExactly("folder-chain-1.0.jar");
  }

  @Test
  void theBomManagesOnlyOurArtifacts() throws IOException {
    String bom =
        Files.readString(
            Examples.REPOSITORY.resolve("network/wcn/wcn-bom/0.9.0/wcn-bom-0.9.0.pom"));

    assertThat(bom)
        .contains("wcn-client")
        .doesNotContain("<parent>")
        .doesNotContainPattern("<groupId>(?!network.wcn<)");
  }

  private static ProcessBuilder packaged(String program, String... arguments) {
    assumeTrue(Files.isDirectory(PACKAGE), "needs ./wcn package");
    ProcessBuilder command = new ProcessBuilder(PACKAGE.resolve(program).toString());
    command.command().addAll(List.of(arguments));
    command
        .environment()
        .put("WCN_CLASS_PATH", engine + "/target/lib/*:" + chain + "/target/lib/*");
    return command;
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void thePackagedServerKeepsRecordsInSqliteAcrossAKill() throws Exception {
    ProcessBuilder command =
        packaged(
            "bin/wcn-server",
            "--dir=" + directory,
            "--single",
            "--base-port=" + TestPorts.reserve(50));
    command.environment().put("STORAGE_BACKEND", "sqlite");

    for (Optional<String> expected : List.of(Optional.<String>empty(), Optional.of("value"))) {
      try (ChildProcess server = ChildProcess.start(command)) {
        server.awaitLine(RUNNING);
        try (WcnClient client =
            WcnClient.builder()
                .config(ClientConfig.read(directory.resolve("client.json")))
                .connectTimeout(Duration.ofMinutes(1))
                .connect()) {
          await()
              .ignoreExceptions()
              .until(() -> client.records().getString("key").equals(expected));
          client.records().set("key", "value", Duration.ofHours(1));
        }
        assertThat(server.lines())
            .noneMatch(line -> line.contains("[cds") || line.contains("[aot"));
      }
    }
    assertThat(directory.resolve("data/db/db/rows.sqlite")).exists();
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void thePackagedServerReadsItsViewFromTheFolderChain() throws Exception {
    ProcessBuilder init =
        packaged(
            "java/bin/java",
            "-cp",
            PACKAGE + "/lib/*",
            "network.wcn.cli.Main",
            "network",
            "init",
            "--out=" + directory.resolve("network"),
            "--replicas=5",
            "--base-port=" + TestPorts.reserve(50));
    IntStream.rangeClosed(1, 5).forEach(host -> init.command().add("--host=127.0.0." + host));
    ChildProcess.run(init);
    Path machine = directory.resolve("network/127.0.0.1");
    URI url = URI.create("folder://localhost" + directory.resolve("chain").toUri().getRawPath());
    OperatorId network =
        deploy(
            url,
            ViewBackup.decode(Bytes.wrap(Files.readAllBytes(machine.resolve("genesis")))).view());
    Files.delete(machine.resolve("voter.env"));
    String settings =
        Files.readString(machine.resolve("node.env"))
            .replaceAll("(?m)^(RPC_PROVIDER_URL|SMART_CONTRACT_ADDRESS).*", "");
    Files.writeString(
        machine.resolve("node.env"),
        settings + "\nRPC_PROVIDER_URL=" + url + "\nSMART_CONTRACT_ADDRESS=" + network + "\n");

    try (ChildProcess server = ChildProcess.start(packaged("bin/wcn-server", "--dir=" + machine))) {
      server.awaitLine(RUNNING);
      // The node accepts only clients that the view lists.
      WcnClient.builder()
          .config(ClientConfig.read(directory.resolve("network/client.json")))
          .connectTimeout(Duration.ofMinutes(1))
          .connect()
          .close();
    }
  }

  private static OperatorId deploy(URI url, ContractView view) throws Exception {
    URL[] jar = {chain.resolve("target/lib/folder-chain-1.0.jar").toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(jar)) {
      ChainProvider provider =
          loader
              .loadClass("com.example.chain.FolderChainProvider")
              .asSubclass(ChainProvider.class)
              .getConstructor()
              .newInstance();
      ChainSigner owner = ChainSigner.of(TestAccount.OWNER.privateKeyHex());
      return provider
          .deployment(List.of(url), owner)
          .deploy(
              new Genesis(
                  owner.account(),
                  view.settings(),
                  view.operatorSlots().stream().flatMap(Optional::stream).toList()));
    }
  }
}
