package network.wcn.app.base.environment;

import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the JVM's own messages out of a program's standard output.
 *
 * <p>The JVM writes warnings, logs and crash reports to file descriptor 1, and no option moves all
 * of them. So unless standard output is a terminal, the start scripts move it to another
 * descriptor, and make descriptor 1 a copy of standard error.
 */
public final class StandardOutput {
  /** The system property with the number of the descriptor, if a start script has moved it. */
  private static final String DESCRIPTOR_PROPERTY = "wcn.stdout";

  private static final Set<String> NAMES = Set.of("/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");

  private StandardOutput() {}

  /** Connects {@link System#out} to the real standard output. Call it before anything prints. */
  public static void connect() {
    Integer number = Integer.getInteger(DESCRIPTOR_PROPERTY);
    if (number == null) {
      return;
    }
    FileOutputStream stream = new FileOutputStream(descriptor(number));
    System.setOut(new PrintStream(new BufferedOutputStream(stream), true, System.out.charset()));
    // Picocli would colour its help if descriptor 1 is a terminal.
    System.getProperties().putIfAbsent("picocli.ansi", "false");
  }

  /**
   * Java has no API for an inherited descriptor. Opening {@code /dev/fd/N} would fail for a socket,
   * and lose the position in a file.
   */
  private static FileDescriptor descriptor(int number) {
    try {
      FileDescriptor descriptor = new FileDescriptor();
      Field field = FileDescriptor.class.getDeclaredField("fd");
      field.setAccessible(true);
      field.setInt(descriptor, number);
      return descriptor;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this Java cannot write to file descriptor " + number, e);
    }
  }

  /** Returns {@code file}, or the real standard output if that is what {@code file} stands for. */
  public static Path resolve(Path file) {
    Integer number = Integer.getInteger(DESCRIPTOR_PROPERTY);
    return number != null && NAMES.contains(file.toAbsolutePath().normalize().toString())
        ? Path.of("/proc/self/fd/" + number)
        : file;
  }

  /** Returns the terminal, if both standard input and the real standard output are one. */
  public static Optional<Console> terminal() {
    return System.getProperty(DESCRIPTOR_PROPERTY) != null
        ? Optional.empty()
        : Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }
}
