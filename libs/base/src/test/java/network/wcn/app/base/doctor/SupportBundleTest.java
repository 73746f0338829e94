package network.wcn.app.base.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.http.HttpPort;
import network.wcn.app.base.http.HttpReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class SupportBundleTest {
  private static final String SECRET = "VF6lOEYQA+/cjIHCRFMbAD9vJs/M9sAHOzI5/e30lEY=";

  /** A server's command whose settings are a secret and a port. */
  @Command(name = "support-bundle")
  private record Bundling(int port, @Mixin SupportBundle bundle) implements Runnable {
    @Override
    public void run() {
      Environment in = new Environment(Map.of("SECRET_KEY", SECRET, "PORT", String.valueOf(port)));
      in.required("SECRET_KEY", SettingType.SECRET_KEY, "identity");
      in.required("PORT", SettingType.PORT, "port");
      bundle.write(in, port, new Checkup());
    }
  }

  private static Map<String, String> bundle(int port, Path file) throws Exception {
    int status =
        CommandShell.of(new Bundling(port, new SupportBundle())).execute("--out", file.toString());
    assertEquals(0, status);
    Map<String, String> parts = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        byte[] content = zip.getInputStream(entry).readAllBytes();
        parts.put(entry.getName(), new String(content, StandardCharsets.UTF_8));
      }
    }
    return parts;
  }

  @Test
  void aRunningServerAddsItsPagesAndNoSecretIsInAny(@TempDir Path directory) throws Exception {
    Map<String, String> parts;
    int port;
    try (HttpPort server =
        HttpPort.open(
            0,
            Map.of(
                "/log", () -> HttpReply.text(200, "a line\n"),
                "/health/ready", () -> HttpReply.json(503, "{}")),
            Set.of())) {
      port = server.port();
      parts = bundle(port, directory.resolve("running.zip"));
    }

    assertEquals("a line\n", parts.get("log.txt"));
    assertEquals("{}", parts.get("ready.json"));
    assertEquals("SECRET_KEY=(secret)\nPORT=" + port, parts.get("settings.txt"));
    assertFalse(parts.toString().contains(SECRET));
  }

  @Test
  void aServerThatDoesNotRunLeavesTheRest(@TempDir Path directory) throws Exception {
    Set<String> parts = bundle(0, directory.resolve("stopped.zip")).keySet();

    assertTrue(
        parts.containsAll(Set.of("about.txt", "settings.txt", "doctor.txt")), parts::toString);
    assertFalse(parts.contains("log.txt"));
  }
}
