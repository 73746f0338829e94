package network.wcn.devnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.tck.process.ChildProcess;

/** Builds the programs in {@code src/test/go}, which check histories with Porcupine. */
final class GoProgram {
  /** Where the programs are built, and where histories and their pages stay. */
  static final Path RESULTS = Path.of("target/porcupine").toAbsolutePath();

  /** The exit statuses of both programs. */
  static final int LEGAL = 0;

  static final int ILLEGAL = 1;

  private GoProgram() {}

  /** Returns the program's file. Go's cache makes later builds quick. */
  static Path build(String name) throws IOException, InterruptedException {
    Path program = Files.createDirectories(RESULTS).resolve(name);
    ChildProcess.run(
        new ProcessBuilder("go", "build", "-buildvcs=false", "-o", program.toString())
            .directory(Path.of("src/test/go", name).toFile()));
    return program;
  }
}
