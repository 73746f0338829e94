package network.wcn.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares scripts with Valkey. Each line of the file has a script, its reply and the value that it
 * leaves, and the same in RESP3. To add a case, add a line with a script, and let {@link
 * ValkeyComparisonIT} record the rest.
 */
class RecordedScriptsTest {
  static final Path FILE = Path.of("src/test/resources/gateway/valkey-scripts.txt");

  /** The answers to the first programs of {@link RandomScripts} with the seed 1. */
  static final Path RANDOM_FILE = Path.of("src/test/resources/gateway/valkey-random-scripts.txt");

  private static final int RANDOM_PROGRAMS = 250;

  /** Returns a server's answer to each expression of a random program. */
  static List<String> answersTo(List<String> expressions, RespClient client) {
    String reply =
        client.call("EVAL " + RespClient.word(RandomScripts.programOf(expressions)) + " 0");
    assertThat(reply).startsWith("*[");
    return List.of(reply.substring(2, reply.length() - 1).split(" ", -1));
  }

  static List<String> answersToRandomSample(RespClient client) {
    return Stream.generate(new RandomScripts(1)::draw)
        .limit(RANDOM_PROGRAMS)
        .flatMap(expressions -> answersTo(expressions, client).stream())
        .toList();
  }

  /** Returns the lines of the file as a server answers them. */
  static List<String> answersOf(RespClient client) throws IOException {
    return Files.readAllLines(FILE).stream()
        .map(line -> line.split(" => ", -1)[0])
        .map(script ->
            String.join(" => ", script, answer(client, script, 2), answer(client, script, 3)))
        .toList();
  }

  private static String answer(RespClient client, String script, int protocol) {
    String eval = "EVAL " + RespClient.word(script) + " 1 k 7 %00%ff";
    List<String> replies = client.pipeline(List.of("HELLO " + protocol, "DEL k", eval, "MGET k"));
    // Releases of Valkey and Redis differ in how an error names its script.
    return replies.get(2).replaceFirst(" script: .*", "").strip() + " " + replies.get(3);
  }

  @Test
  void scriptsGetTheRepliesOfValkey() throws IOException {
    try (TestGateway gateway = TestGateway.likeRedis();
        RespClient client = gateway.connect()) {
      assertThat(answersOf(client)).isSubsetOf(Files.readAllLines(FILE)).isNotEmpty();
    }
  }

  @Test
  void randomProgramsGetTheRepliesOfValkey() throws IOException {
    try (TestGateway gateway = TestGateway.likeRedis();
        RespClient client = gateway.connect()) {
      assertEquals(Files.readAllLines(RANDOM_FILE), answersToRandomSample(client));
    }
  }
}
