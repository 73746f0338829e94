package network.wcn.devnet;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.wcn.cli.Main;
import network.wcn.tck.process.CommandRun;
import network.wcn.tck.process.TestPorts;

/**
 * Makes the calls of {@link ReleasedCall} on a devnet. A call has one of these forms:
 *
 * <pre>
 * wcn client get key                      a command, with --json
 * 1/db wcn db config                      the same with a server's variables
 * 1/db GET /health/ready                  a request to its metrics port
 * admin POST /storage/v1/gc {"a":"b"}     a request to the admin port of 5/db
 * </pre>
 *
 * <p>{@code $NAME} stands for one of {@link #values}.
 */
final class RecordedCalls {
  static final ServerName WITH_ADMIN_PORT = ServerName.parse("5/db");

  private static final String PASSWORD = "only-for-this-test";
  private static final Pattern VALUE = Pattern.compile("\\$([A-Z0-9_]+)");

  private final TestDevnet network;
  private final Path scratch;
  private final int adminPort = TestPorts.reserve();

  RecordedCalls(TestDevnet network, Path scratch) {
    this.network = network;
    this.scratch = scratch;
  }

  private Map<String, String> values() {
    DevnetFile.Operator first = network.file().operators().getFirst();
    DevnetFile.Server node = first.nodes().getFirst();
    return Map.of(
        "DIR", scratch.toString(),
        "PASSWORD", PASSWORD,
        "OPERATOR_1", first.id(),
        "NODE_KEY", node.secretKey(),
        "NODE_PEER", node.peerId(),
        "NODE_URL", "http://127.0.0.1:" + node.metricsPort(),
        "OTHER_PEER", first.database().peerId(),
        "STRANGER", "0x" + "ab".repeat(20));
  }

  /** Returns a process with the variables of a server, and for one database an admin port. */
  ProcessBuilder process(ServerName server, Class<?> main, String... arguments) {
    ProcessBuilder builder = network.process(server, main, arguments);
    PackedServers.applyTo(builder);
    Map<String, String> settings = builder.environment();
    if (server.equals(WITH_ADMIN_PORT)) {
      settings.put("ADMIN_SERVER_PORT", String.valueOf(adminPort));
      settings.put("ADMIN_PASSWORD", PASSWORD);
      settings.put("DUMP_DIR", scratch.resolve("dumps").toString());
    }
    return builder;
  }

  ReleasedCall make(String call) throws IOException, InterruptedException {
    Map<String, String> values = values();
    List<String> words =
        List.of(VALUE.matcher(call).replaceAll(name -> values.get(name.group(1))).split(" ", -1));
    if (words.getFirst().equals("wcn")) {
      CommandRun run = run(withJson(words.subList(1, words.size())));
      return ReleasedCall.answered(call, run.status(), run.out());
    }
    List<String> rest = words.subList(2, words.size());
    return words.get(1).equals("wcn")
        ? runAs(ServerName.parse(words.getFirst()), call, rest)
        : request(call, portOf(words.getFirst()), words.get(1), rest);
  }

  private static String[] withJson(List<String> words) {
    List<String> all = new ArrayList<>(words);
    all.add("--json");
    return all.toArray(String[]::new);
  }

  private CommandRun run(String[] words) {
    return switch (words[0]) {
      case "key" -> CommandRun.of(Main::commandLine, "", words);
      case "devnet" ->
          network.triedDevnet(List.of(words).subList(1, words.length).toArray(String[]::new));
      default -> network.tried(words);
    };
  }

  private ReleasedCall runAs(ServerName server, String call, List<String> words)
      throws IOException, InterruptedException {
    Process process =
        process(server, Main.class, withJson(words))
            .redirectErrorStream(false)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return ReleasedCall.answered(call, process.waitFor(), out);
  }

  private int portOf(String server) {
    return server.equals("admin")
        ? adminPort
        : network.file().find(ServerName.parse(server)).server().metricsPort();
  }

  private static ReleasedCall request(String call, int port, String method, List<String> rest)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + rest.getFirst()))
            .header("Content-Type", "application/json")
            .method(
                method,
                rest.size() > 1 ? BodyPublishers.ofString(rest.get(1)) : BodyPublishers.noBody())
            .build();
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
      boolean isJson = response.headers().firstValue("Content-Type").orElse("").contains("json");
      return ReleasedCall.answered(call, response.statusCode(), isJson ? response.body() : "");
    }
  }
}
