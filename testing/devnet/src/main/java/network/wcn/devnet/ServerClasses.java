package network.wcn.devnet;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Where the servers of a devnet find their code.
 *
 * @param libraryPath the directories of native libraries
 * @param archive a CDS archive that fits the class path, if one is known
 */
record ServerClasses(String classPath, String libraryPath, Optional<Path> archive) {
  /** Names a directory that {@code packaging/checkout/pack-servers} has filled. Tests set it. */
  static final String PACKED_PROPERTY = "wcn.packedServers";

  /** Returns the packed servers if there are any, else the code of this process. */
  static ServerClasses find() {
    String packed = System.getProperty(PACKED_PROPERTY);
    if (packed != null) {
      return new ServerClasses(
          packed + "/servers.jar", packed + "/native", Optional.of(Path.of(packed, "classes.jsa")));
    }
    return new ServerClasses(
        ownClassPath(),
        System.getProperty("java.library.path"),
        ProjectDirectory.installation().map(folder -> folder.resolve("classes.jsa")));
  }

  /** Returns the class path of this process without that of tests, which cannot be cached. */
  private static String ownClassPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !entry.endsWith("test-classes"))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
