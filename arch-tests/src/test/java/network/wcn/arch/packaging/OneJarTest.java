package network.wcn.arch.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OneJarTest {
  @TempDir private Path directory = Path.of("");

  private void jar(String name, Map<String, String> files) throws IOException {
    try (ZipOutputStream out =
        new ZipOutputStream(Files.newOutputStream(directory.resolve(name)))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue().getBytes(UTF_8));
      }
    }
  }

  private String loaded(String resource) throws IOException {
    URL[] classPath = {directory.resolve("all.jar").toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classPath, null);
        InputStream in = Objects.requireNonNull(loader.getResourceAsStream(resource))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private String licence(String file) throws IOException {
    return Files.readString(directory.resolve("licences").resolve(file));
  }

  @Test
  void lgplLibrariesStayReplaceableAndEveryLicenceIsKept() throws Exception {
    jar("one-1.jar", Map.of("one.txt", "merged", "META-INF/LICENSE", "first"));
    jar("two-2.jar", Map.of("META-INF/LICENSE", "second", "META-INF/NOTICE.txt", "notice"));
    jar("kwik-0.10.8.jar", Map.of("kwik.txt", "shipped"));
    jar("agent15-3.1.jar", Map.of("agent15.txt", "shipped"));

    String _ =
        new Shell(directory)
            .run(
                "'%s/bin/java' \"$project/packaging/assemble/OneJar.java\" \"$(ls *.jar | paste -sd :)\" all.jar native licences"
                    .formatted(System.getProperty("java.home")));

    assertEquals("merged", loaded("one.txt"));
    assertEquals("first", licence("one-1/LICENSE"));
    assertEquals("second", licence("two-2/LICENSE"));
    assertEquals("notice", licence("two-2/NOTICE.txt"));
    assertEquals(
        -1, Files.mismatch(directory.resolve("agent15-3.1.jar"), directory.resolve("agent15.jar")));
    assertEquals("shipped", loaded("kwik.txt"));
    jar("kwik.jar", Map.of("kwik.txt", "replaced"));
    assertEquals("replaced", loaded("kwik.txt"));
  }
}
