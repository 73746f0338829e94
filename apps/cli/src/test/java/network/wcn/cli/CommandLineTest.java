package network.wcn.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.domain.replication.admission.RequestLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks the help texts of the {@code wcn} command, and what it says when it is used wrongly. */
class CommandLineTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    return Main.commandLine(arguments)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(arguments);
  }

  private JsonNode json() throws Exception {
    return new ObjectMapper().readTree(out.toString());
  }

  @Test
  void onlyTheCommandThatIsCalledIsRead() {
    assertEquals(Set.of("get"), commands("client", "get"));
    assertTrue(commands("client", "--help").containsAll(Set.of("get", "set", "hscan")));
    assertEquals(Set.of("key"), commands("key"));
  }

  private static Set<String> commands(String... called) {
    CommandLine all = Main.commandLine(called);
    return (called.length < 2 ? all : Objects.requireNonNull(all.getSubcommands().get(called[0])))
        .getSubcommands()
        .keySet();
  }

  @Test
  void aMissingCommandIsWrongUsage() {
    assertEquals(ExitStatus.WRONG_USAGE, run());
    assertEquals(ExitStatus.WRONG_USAGE, run("client"));
    assertEquals(ExitStatus.WRONG_USAGE, run("client", "fetch", "key"));
  }

  @Test
  void wrongUsageIsOneObjectWithJson() throws Exception {
    for (List<String> wrong :
        List.of(
            List.of("admin", "operator", "remove", "--json", "--id", "0", "--unheard-of"),
            List.of("admin", "operator", "remove", "--json"),
            List.of("admin", "operator", "remove", "--id", "256", "--json"))) {
      out.getBuffer().setLength(0);
      assertEquals(ExitStatus.WRONG_USAGE, run(wrong.toArray(String[]::new)));
      assertEquals("WrongUsage", json().get("kind").asText());
      assertEquals("wcn admin operator remove --help", json().get("help").asText());
      assertFalse(json().get("error").asText().isEmpty(), out.toString());
      assertEquals("", err.toString());
    }
  }

  @Test
  void wrongUsageShowsTheUsageOfTheCommandThatWasMeant() {
    List<List<String>> wrong =
        List.of(
            List.of("operator", "node", "add", "--unheard-of"),
            List.of("operator", "node", "add"),
            // Judged by the command itself, not by the parser.
            List.of(
                "operator",
                "node",
                "add",
                "--peer-id",
                ContractFixture.peer(1).toString(),
                "--ip-address",
                "10.0.0.1",
                "--primary-port",
                "3010",
                "--secondary-port",
                "65536"));
    for (List<String> arguments : wrong) {
      err.getBuffer().setLength(0);
      assertEquals(ExitStatus.WRONG_USAGE, run(arguments.toArray(String[]::new)));
      assertTrue(err.toString().startsWith("Error: "), err.toString());
      assertTrue(err.toString().contains("Usage: wcn operator node add "), err.toString());
      assertTrue(
          err.toString().endsWith("For details, run: wcn operator node add --help\n"),
          err.toString());
    }
    assertEquals("", out.toString());
  }

  @Test
  void aGroupWithoutACommandListsItsCommands() {
    assertEquals(ExitStatus.WRONG_USAGE, run("operator", "node"));
    assertTrue(err.toString().contains("Removes a node"), err.toString());
  }

  @Test
  void everyOperationHasHelp() {
    for (String operation :
        new String[] {
          "get",
          "set",
          "del",
          "get-exp",
          "set-exp",
          "hget",
          "hset",
          "hdel",
          "hget-exp",
          "hset-exp",
          "hcard",
          "hscan"
        }) {
      assertEquals(ExitStatus.DONE, run("client", operation, "--help"), operation);
    }
  }

  @Test
  void aVersionThatNoRecordCanHaveIsWrongUsage() {
    assertEquals(ExitStatus.WRONG_USAGE, run("client", "set", "k", "v", "--if-version=-1"));
    assertEquals(ExitStatus.WRONG_USAGE, run("client", "del", "k", "--request-id=1"));
    assertEquals(
        ExitStatus.WRONG_USAGE, run("client", "del", "k", "--if-version=1", "--request-id=1"));
    assertEquals(ExitStatus.WRONG_USAGE, run("client", "del", "k", "--if-version=0"));
  }

  @Test
  void aClientWithoutANetworkSaysWhichFileIsMissing(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("devnet.json");
    assertEquals(
        ExitStatus.FAILED, run("client", "get", "--config", file.toString(), "key", "--json"));
    assertTrue(json().get("error").asText().contains(file.toString()), out.toString());
  }

  @Test
  void aValueThatLooksLikeAnOptionIsNeverASuccess() {
    for (String words :
        List.of(
            "client set key -hX3k9",
            "client set key -Vq7Zb",
            "client set key -h",
            "client set -V value",
            "client del -hV",
            "client del -hello",
            "key validate --secret-key -hello",
            "operator name set -Vodafone")) {
      assertEquals(ExitStatus.WRONG_USAGE, run(words.split(" ", -1)), words);
    }
    assertEquals("", out.toString());
  }

  @Test
  void aCallersMistakeIsRefusedBeforeAnyNetworkIsNeeded(@TempDir Path directory) throws Exception {
    Path full = Files.write(directory.resolve("full"), new byte[RequestLimits.MAX_RECORD_BYTES]);
    Map.of(
            "set key value --ttl 0",
            "a TTL must be 1 second to",
            "set-exp key --ttl 900ms",
            "a TTL must be 1 second to",
            "get key --timeout 0",
            "a timeout must be",
            "hscan key --count -1",
            "--count must be 0 to",
            "set key @" + full,
            "the size of a record")
        .forEach((words, cause) -> {
          err.getBuffer().setLength(0);
          assertEquals(ExitStatus.WRONG_USAGE, run(("client " + words).split(" ", -1)), words);
          assertTrue(err.toString().contains(cause), err.toString());
        });
  }

  @Test
  void anOptionWithoutEffectIsWarnedOf() {
    assertEquals(ExitStatus.DONE, run("key", "generate"));
    assertEquals("", err.toString());
    assertEquals(ExitStatus.DONE, run("key", "generate", "--force"));
    assertEquals("Warning: --force has no effect without --out\n", err.toString());
  }

  @Test
  void whatKeyGeneratePrintsIsAKeyFile(@TempDir Path directory) throws Exception {
    assertEquals(ExitStatus.DONE, run("key", "generate"));
    String printed = out.toString();
    Path file = Files.writeString(directory.resolve("key"), printed);

    assertEquals(ExitStatus.DONE, run("key", "validate", "--secret-key-file", file.toString()));
    assertEquals(printed + printed, out.toString());
  }

  @Test
  void halfANodeIsWrongUsage() {
    assertEquals(ExitStatus.WRONG_USAGE, run("client", "get", "--address", "127.0.0.1:1", "key"));
    assertTrue(err.toString().contains("--peer-id"), err.toString());
  }
}
