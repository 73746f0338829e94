package network.wcn.client.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Checks the class file versions in the client's jar, including those of its shaded libraries. */
class ClassVersionsIT {
  private static final int JAVA_21 = 65;
  private static final int HEADER_BYTES = 8;
  private static final int MAJOR_VERSION_OFFSET = 6;

  @Test
  void noClassOfTheClientNeedsMoreThanJava21() throws IOException {
    Path jar = Examples.REPOSITORY.resolve("network/wcn/wcn-client/0.9.0/wcn-client-0.9.0.jar");
    NavigableMap<Integer, String> exampleByVersion = new TreeMap<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().endsWith(".class")) {
          exampleByVersion.put(majorVersion(zip, entry), entry.getName());
        }
      }
    }

    assertEquals(JAVA_21, exampleByVersion.lastKey(), exampleByVersion::toString);
  }

  private static int majorVersion(ZipFile zip, ZipEntry entry) throws IOException {
    try (InputStream in = zip.getInputStream(entry)) {
      return ByteBuffer.wrap(in.readNBytes(HEADER_BYTES)).getShort(MAJOR_VERSION_OFFSET);
    }
  }
}
