package network.wcn.app.base.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the memory that a process uses. */
interface MemoryUse {
  /** Returns the used heap, including garbage. */
  long heapBytes();

  /** Returns the resident memory that the kernel cannot reclaim, or 0 if that is unknown. */
  long anonymousBytes();

  /** Blocks until the garbage is collected. */
  void collectGarbage();

  /** Measures this process. */
  final class OfProcess implements MemoryUse {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Pattern ANONYMOUS = Pattern.compile("RssAnon:\\s*(\\d+) kB");

    @Override
    public long heapBytes() {
      return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    @Override
    public long anonymousBytes() {
      try {
        Matcher found = ANONYMOUS.matcher(Files.readString(STATUS));
        return found.find() ? Long.parseLong(found.group(1)) * 1024 : 0;
      } catch (IOException _) {
        return 0;
      }
    }

    @Override
    public void collectGarbage() {
      System.gc();
    }
  }
}
