package network.wcn.arch;

import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.client.AttemptObserver;
import network.wcn.client.ClientNode;
import network.wcn.client.KeyPage;
import network.wcn.client.NodeFailure;
import network.wcn.client.OperationException;
import network.wcn.client.RequestId;
import network.wcn.client.RouteCounts;
import network.wcn.client.Updated;
import org.junit.jupiter.api.Test;

/**
 * Checks that the project's own code keeps the architecture rules, such as which module may use
 * which.
 */
class HouseTest {
  private static final JavaClasses HOUSE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          // Test code, although it lies in a main folder.
          .withImportOption(location -> !location.contains("/network/wcn/harness/"))
          // Made by JMH from its annotations.
          .withImportOption(location -> !location.contains("/jmh_generated/"))
          // Part of the client: only its deprecated name lies in the domain.
          .withImportOption(location -> !location.contains("/domain/identity/SecretKey.class"))
          .importPackages("network.wcn");

  @Test
  void theDomainKnowsTheJdkAndOneHashLibrary() {
    HouseRules.knowsOnly("network.wcn.domain..", "network.wcn.domain..", "com.dynatrace.hash4j..")
        .check(HOUSE);
  }

  @Test
  void theDomainIsPure() {
    HouseRules.isPure("network.wcn.domain..").check(HOUSE);
  }

  @Test
  void theRelaysRulesArePureAndItsHistoriesCanBeReplayed() {
    HouseRules.isPure("network.wcn.relay.rules..").check(HOUSE);
    HouseRules.knowsOnly(
            "network.wcn.relay.delivery..",
            "network.wcn.relay.delivery..",
            "network.wcn.relay.rules..",
            "network.wcn.domain",
            "network.wcn.port.time",
            "org.slf4j..")
        .check(HOUSE);
  }

  @Test
  void portsKnowTheDomainOnly() {
    HouseRules.knowsOnly("network.wcn.port..", "network.wcn.port..", "network.wcn.domain..")
        .check(HOUSE);
  }

  /** The listed helpers were released in this artifact. New ones belong in the engine kit. */
  @Test
  void portsGainNoImplementationsThatUseFilesOrNativeCode() {
    noClasses()
        .that()
        .resideInAPackage("network.wcn.port..")
        .and()
        .haveNameNotMatching(
            ".*\\.(DirectoryLock|FileTree|ProcessLock|RetentionClock|StoreDirectory)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("java\\.(lang\\.foreign\\..*|nio\\.channels\\..*|nio\\.file\\.Files)")
        .check(HOUSE);
  }

  @Test
  void theEngineKitKnowsNoAdapterAndNoApplication() {
    HouseRules.knowsOnly(
            "network.wcn.engine..",
            "network.wcn.engine..",
            "network.wcn.port..",
            "network.wcn.wire..",
            "network.wcn.domain..")
        .check(HOUSE);
  }

  /** An application has only the client's jar. */
  @Test
  void theEmbeddedServerLinksToNoServerClass() {
    HouseRules.knowsOnly(
            "network.wcn.embedded..",
            "network.wcn.embedded..",
            "network.wcn.client",
            "network.wcn.port..",
            "network.wcn.wire..",
            "network.wcn.domain..",
            "org.junit..")
        .check(HOUSE);
  }

  @Test
  void theWireFormatKnowsNoPort() {
    HouseRules.knowsOnly(
            "network.wcn.wire..",
            "network.wcn.wire..",
            "network.wcn.domain..",
            "org.bouncycastle..",
            "com.fasterxml.jackson..")
        .check(HOUSE);
  }

  @Test
  void theSimulatorKnowsTheRulesOnly() {
    HouseRules.knowsOnly(
            "network.wcn.simulator..", "network.wcn.simulator..", "network.wcn.domain..")
        .check(HOUSE);
  }

  @Test
  void simulatedRunsCanBeReplayed() {
    HouseRules.isReplayable("network.wcn.simulator..").check(HOUSE);
  }

  @Test
  void noAdapterKnowsAnother() {
    HouseRules.doNotKnowEachOther("network.wcn.adapter.(*)..").check(HOUSE);
  }

  @Test
  void theTransportKnowsNoQuicLibraryOutsideOfItsPackage() {
    HouseRules.meetsAdaptersInWiringOnly(
            "network.wcn..", "network.wcn.adapter.quic.netty..", "io.netty.handler.codec.quic..")
        .check(HOUSE);
    HouseRules.meetsAdaptersInWiringOnly(
            "network.wcn..", "network.wcn.adapter.quic.kwik..", "tech.kwik..")
        .check(HOUSE);
    HouseRules.knowsOnly(
            "network.wcn.adapter.quic",
            "network.wcn.adapter.quic",
            "network.wcn.port..",
            "network.wcn.domain..",
            "network.wcn.wire..")
        .check(HOUSE);
  }

  @Test
  void nettyStaysInTheTransportAndTheTcpServers() {
    HouseRules.isUsedOnlyBy(
            "io.netty..",
            "network.wcn.adapter.quic.netty..",
            "network.wcn.app.base.http..",
            "network.wcn.clientapp..",
            "network.wcn.gateway..",
            "network.wcn.relay..")
        .check(HOUSE);
  }

  /** The client library and libs/base show values of the domain, keys, metrics and clocks. */
  @Test
  void relayAndGatewayKnowTheClientLibraryAndWhatServersShare() {
    for (String part : List.of("relay", "gateway", "clientapp")) {
      HouseRules.knowsOnly(
              "network.wcn." + part + "..",
              "network.wcn." + part + "..",
              "network.wcn.clientapp..",
              "network.wcn.client",
              "network.wcn.app.base..",
              "network.wcn.domain",
              "network.wcn.domain.draft",
              "network.wcn.domain.identity",
              "network.wcn.domain.record",
              "network.wcn.domain.operation",
              "network.wcn.domain.overload",
              "network.wcn.wire.encryption",
              "network.wcn.wire.identity",
              "network.wcn.port.metrics",
              "network.wcn.port.thread",
              "network.wcn.port.time",
              "io.netty..",
              "org.slf4j..",
              "com.fasterxml.jackson..",
              "com.dylibso.chicory..",
              "wcn.generated",
              "picocli..")
          .check(HOUSE);
    }
  }

  /** Scripts reach the store only through the host that they are given. */
  @Test
  void luaStaysInItsSandbox() {
    HouseRules.isUsedOnlyBy("com.dylibso.chicory..", "network.wcn.gateway.lua..").check(HOUSE);
    HouseRules.knowsOnly(
            "network.wcn.gateway.lua..",
            "network.wcn.gateway.lua..",
            "network.wcn.gateway.resp",
            "network.wcn.domain",
            "com.dylibso.chicory..",
            "wcn.generated")
        .check(HOUSE);
  }

  @Test
  void nobodyKnowsTheOraclesServer() {
    for (String part : List.of("", ".service..", ".settings..", ".shell..", ".wiring..")) {
      HouseRules.isUsedOnlyBy("network.wcn.app.oracle" + part, "network.wcn.app.oracle..")
          .check(HOUSE);
    }
  }

  @Test
  void theReaderOfRewardsKnowsNoServerAndNoAdapter() {
    HouseRules.knowsOnly(
            "network.wcn.app.rewards..",
            "network.wcn.app.rewards..",
            "network.wcn.app.base..",
            "network.wcn.port..",
            "network.wcn.wire..",
            "network.wcn.domain..")
        .check(HOUSE);
  }

  @Test
  void adaptersKnowNoApplication() {
    HouseRules.meetsAdaptersInWiringOnly(
            "network.wcn.adapter..", "network.wcn.none..", "network.wcn.app..")
        .check(HOUSE);
  }

  @Test
  void adaptersHideTheirLibraries() {
    HouseRules.hidesItsLibrary("network.wcn.adapter..", "network.wcn..").check(HOUSE);
  }

  @Test
  void applicationsMeetAdaptersInTheirWiringOnly() {
    for (String part : List.of("app.base", "app.db", "app.node", "app.oracle", "client")) {
      HouseRules.meetsAdaptersInWiringOnly(
              "network.wcn." + part + "..", "..wiring..", "network.wcn.adapter..")
          .check(HOUSE);
    }
  }

  /** Commands and the voter show what only one adapter has, such as gas prices and Raft's roles. */
  @Test
  void commandsAndServersOpenAdaptersInTheirWiringOnly() {
    for (String part : List.of("app", "cli")) {
      HouseRules.opensAdaptersInWiringOnly(
              "network.wcn." + part + "..",
              "..wiring..",
              "network.wcn.adapter..",
              "ChainSigner",
              "ProxyVariables",
              "Governance",
              "IncentiveDeployment")
          .check(HOUSE);
    }
  }

  /**
   * The client's internals use its public value types, whose released names share the facade's
   * package.
   */
  @Test
  void packagesFormNoCycle() {
    HouseRules.hasNoCycles(
            "network.wcn",
            AttemptObserver.class,
            ClientNode.class,
            KeyPage.class,
            NodeFailure.class,
            OperationException.class,
            RequestId.class,
            RouteCounts.class,
            Updated.class)
        .check(HOUSE);
  }

  @Test
  void onlyTheClientUsesItsInternals() {
    HouseRules.isUsedOnlyBy("network.wcn.client.internal..", "network.wcn.client..").check(HOUSE);
  }

  @Test
  void secretsAreNotHandedOut() {
    HouseRules.keepsSecrets("network.wcn.domain..").check(HOUSE);
  }

  @Test
  void nullIsNoValueAnywhere() {
    HouseRules.isNullMarked("network.wcn..").check(HOUSE);
  }

  /** ShellExports starts no threads, and the test kit cannot depend on EntryPoint. */
  @Test
  void everyProgramStartsThroughEntryPoint() {
    classes()
        .that()
        .containAnyMethodsThat(name("main"))
        .and()
        .resideOutsideOfPackage("network.wcn.tck..")
        .and()
        .doNotHaveSimpleName("ShellExports")
        .should()
        .callMethod(EntryPoint.class, "run", Runnable.class)
        .check(HOUSE);
  }
}
