package network.wcn.devnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.wcn.tck.process.ChildProcess;

/**
 * Writes stand-ins for the reference's programs: scripts that note how they were started, and then
 * run our servers. They get only the modules of Java that packages have, so they fail when a
 * library needs another one.
 */
final class ReferenceStandIns {
  private ReferenceStandIns() {}

  static void writeTo(Path programs) throws IOException {
    write(programs, "wcn_db", network.wcn.app.db.Main.class);
    write(programs, "wcn_node", network.wcn.app.node.Main.class);
  }

  private static void write(Path programs, String name, Class<?> main) throws IOException {
    List<String> command = new ArrayList<>(ChildProcess.java(main).command());
    command.add(1, "--limit-modules=" + modulesOfPackages());
    String java = command.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    Path script = programs.resolve(name);
    Files.writeString(
        script,
        "#!/bin/sh\necho %s with $# arguments >>starts\nSHUTDOWN_GRACE_SECS=1 exec %s\n"
            .formatted(name, java));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  private static String modulesOfPackages() throws IOException {
    return Files.readAllLines(ProjectDirectory.root().resolve("packaging/build")).stream()
        .filter(line -> line.startsWith("modules="))
        .findFirst()
        .orElseThrow()
        .substring("modules=".length());
  }
}
