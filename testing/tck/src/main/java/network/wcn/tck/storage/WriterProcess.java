package network.wcn.tck.storage;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.RecordStore;
import network.wcn.tck.process.ChildProcess;

/** Writes numbered batches to a store in another process, until a crash test kills it. */
final class WriterProcess implements CrashSuite.Writer {
  /** More than a writer can apply before it is killed. */
  private static final int BATCHES = 300;

  private static final Pattern APPLIED = Pattern.compile("^applied (\\d+)$");

  private final ChildProcess process;
  private int last;

  private WriterProcess(ChildProcess process, int last) {
    this.process = process;
    this.last = last;
  }

  /** Starts one behind batch {@code last}, and waits until it is about to open the store. */
  static WriterProcess start(Class<? extends StoreFactory> factory, Path place, int last)
      throws IOException, InterruptedException {
    WriterProcess writer =
        new WriterProcess(
            ChildProcess.start(
                WriterProcess.class, factory.getName(), place.toString(), Integer.toString(last)),
            last);
    writer.next();
    return writer;
  }

  @Override
  public int next() throws IOException, InterruptedException {
    last = Integer.parseInt(process.awaitLine(APPLIED).group(1));
    return last;
  }

  @Override
  public int kill() throws InterruptedException {
    process.kill();
    for (String line : process.lines()) {
      Matcher applied = APPLIED.matcher(line);
      if (applied.find()) {
        last = Integer.parseInt(applied.group(1));
      }
    }
    return last;
  }

  @Override
  public void close() {
    process.close();
  }

  static StoreFactory make(Class<?> factory) {
    try {
      var constructor = factory.getDeclaredConstructor();
      constructor.setAccessible(true);
      return (StoreFactory) constructor.newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(factory + " has no constructor without parameters", e);
    }
  }

  /**
   * Opens the store of the factory {@code arguments[0]} in {@code arguments[1]} and applies {@link
   * #BATCHES} behind number {@code arguments[2]}, until its output is closed.
   */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    ChildExit.onFailure();
    StoreFactory factory = make(Class.forName(arguments[0]));
    int last = Integer.parseInt(arguments[2]);
    // Made before, so that nearly every moment is one in which a batch is applied.
    List<List<Merge>> batches =
        IntStream.rangeClosed(last + 1, last + BATCHES).mapToObj(NumberedBatches::batch).toList();
    // Not System.out, which ignores that its reader is gone.
    try (OutputStream output = new FileOutputStream(FileDescriptor.out)) {
      report(output, last);
      try (RecordStore store =
          factory.open(Path.of(arguments[1]), new SettableClock(Arbitraries.NOW))) {
        for (List<Merge> batch : batches) {
          store.apply(batch);
          last++;
          report(output, last);
        }
      }
    }
  }

  /** One write to the pipe: a kill leaves all of it or nothing, and it has a line of its own. */
  private static void report(OutputStream output, int number) throws IOException {
    output.write(("\napplied " + number + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
