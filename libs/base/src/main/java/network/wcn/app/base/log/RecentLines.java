package network.wcn.app.base.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps the last lines of this process's log, up to 256 Ki characters, for support bundles. */
public final class RecentLines {
  private static final int MAX_CHARACTERS = 256 << 10;
  private static final RecentLines LOG = new RecentLines();

  @GuardedBy("this")
  private final Deque<String> lines = new ArrayDeque<>();

  @GuardedBy("this")
  private int characters;

  RecentLines() {}

  public static RecentLines ofLog() {
    return LOG;
  }

  synchronized void add(String line) {
    lines.add(line);
    characters += line.length();
    while (characters > MAX_CHARACTERS) {
      characters -= lines.remove().length();
    }
  }

  /** Returns all lines that are kept, the oldest first. */
  public synchronized String text() {
    return String.join("", lines);
  }
}
