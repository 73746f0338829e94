package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.wcn.client.ClientConfig;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses and restores a key space, and then its parent, while a gateway serves the namespace to a
 * user.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(900)
class RestoredKeySpaceIT {
  private static final String PASSWORD = "sixteen-letters!";
  private static final String LOGIN = "AUTH shop " + PASSWORD;

  private final InlineRedis gateway = new InlineRedis(1, TestPorts.reserve());
  @TempDir private Path root;

  @Test
  void aGatewaysUserKeepsItsDataThroughRestores() throws Exception {
    try (LocalMachines parent = create("init", "parent", 1);
        LocalMachines lost = create("init", "lost", 2)) {
      String _ = parent.network("grant shop").done();
      try (ChildProcess _ = startGateway()) {
        awaitReply("SET cart outdated", "OK");
        String _ = parent.network("backup " + root.resolve("parent.wcn")).done();
        awaitReply("FLUSHALL", "OK");
        register(parent, "lost");
        awaitReply("SET cart full", "OK");
        String _ = lost.network("backup " + root.resolve("lost.wcn")).done();
        lost.stopAll();

        try (LocalMachines _ = restore("lost", 3)) {
          register(parent, "lost-again");
          awaitReply("GET cart", "full");

          parent.stopAll();
          try (LocalMachines restored = restore("parent", 4)) {
            assertThat(restored.client("clients/shop.json", "get cart").err())
                .contains("key space");
            try (LocalMachines _ = create("init", "other", 5)) {
              String mistaken = "key-space add eu --client shop --network " + root.resolve("other");
              assertThat(restored.network(mistaken).err()).contains("is another network");
            }
            register(restored, "lost-again");
            assertThat(restored.client("clients/shop.json", "get cart").done()).startsWith("full");
          }
        }
      }
    }
  }

  private LocalMachines restore(String name, int machine) {
    return create(
        "restore %s.wcn --key-file %1$s/owner/owner.key".formatted(root.resolve(name)),
        name + "-again",
        machine);
  }

  private LocalMachines create(String command, String name, int machine) {
    String _ =
        wcn(
                "network %s --host 127.0.0.%d --out %s --base-port %d",
                command, machine, root.resolve(name), TestPorts.reserve(TestPorts.MAX_COUNT))
            .done();
    LocalMachines network = new LocalMachines(root.resolve(name));
    network.start(machine);
    String _ = network.network("status --wait").done();
    return network;
  }

  private void register(LocalMachines parent, String name) {
    String _ =
        parent.network("key-space add eu --client shop --network " + root.resolve(name)).done();
  }

  private ChildProcess startGateway() throws IOException {
    SecretKey namespace =
        ClientConfig.read(root.resolve("parent/clients/shop.json")).namespaceKey().orElseThrow();
    Path users =
        Files.writeString(
            root.resolve("users.json"),
            "{\"users\": [{\"name\": \"shop\", \"password\": \"%s\", \"namespace_key\": \"%s\"}]}"
                .formatted(PASSWORD, namespace.secretText()));
    ProcessBuilder command = ChildProcess.java(network.wcn.gateway.Main.class);
    command
        .environment()
        .putAll(
            Map.of(
                "WCN_CONFIG",
                root + "/parent/client.json",
                "GATEWAY_USERS_FILE",
                users.toString(),
                "GATEWAY_PORT",
                "" + gateway.port()));
    return ChildProcess.start(command);
  }

  private void awaitReply(String command, String expected) {
    await().ignoreExceptions().until(() -> gateway.call(LOGIN, command), expected::equals);
  }
}
