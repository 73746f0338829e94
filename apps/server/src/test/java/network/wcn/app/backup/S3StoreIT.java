package network.wcn.app.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import network.wcn.app.base.environment.Environment;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Uses a real SeaweedFS on loopback, which checks signatures. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Extended
class S3StoreIT {
  private final int port = TestPorts.reserve(8);

  @TempDir private Path directory;

  private ChildProcess startServer() throws IOException {
    Path users =
        Files.writeString(
            directory.resolve("users.json"),
"""
{"identities": [{"name": "test", "credentials": [{"accessKey": "id", "secretKey": "secret"}], "actions": ["Admin"]}]}
""");
    List<String> words =
        new ArrayList<>(
            List.of(
                "weed",
                "server",
                "-s3",
                "-s3.config=" + users,
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-s3.port.iceberg=0",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=30"));
    int next = port;
    for (String part : List.of("s3", "master", "volume", "filer")) {
      words.add("-%s.port=%d".formatted(part, next++));
      words.add("-%s.port.grpc=%d".formatted(part, next++));
    }
    return ChildProcess.start(new ProcessBuilder(words).directory(directory.toFile()));
  }

  private BackupStore open(String secret) {
    Environment in =
        new Environment(
            Map.of(
                "AWS_ENDPOINT_URL",
                "http://127.0.0.1:" + port,
                "AWS_ACCESS_KEY_ID",
                "id",
                "AWS_SECRET_ACCESS_KEY",
                secret));
    return in.finish(S3Settings.read("s3://backups/of/wcn", in)).open();
  }

  @Test
  @Timeout(300)
  void aFileOfSeveralPartsIsStoredWholeOrNotAtAll() throws Exception {
    byte[] content = new byte[12 << 20];
    new SplittableRandom(1).nextBytes(content);
    BackupStore.Content whole = out -> new ByteArrayInputStream(content).transferTo(out);
    try (ChildProcess server = startServer();
        BackupStore store = open("secret");
        BackupStore stranger = open("wrong")) {
      var _ = server.awaitLine(Pattern.compile("Start Seaweed S3 API Server"));
      store.write("whole", whole);
      assertThrows(
          IOException.class,
          () ->
              store.write(
                  "broken",
                  out -> {
                    whole.writeTo(out);
                    throw new IOException("a replica is gone");
                  }));
      assertEquals(List.of("whole"), store.names());
      try (InputStream in = store.open("whole").content()) {
        assertTrue(Arrays.equals(content, in.readAllBytes()));
      }
      assertThatThrownBy(stranger::names).hasMessageContaining("403");
      store.delete("whole");
      assertEquals(List.of(), store.names());
    }
  }
}
