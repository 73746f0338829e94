package network.wcn.gateway.command;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import network.wcn.gateway.lua.Script;

/**
 * One user's scripts by their SHA-1. When it is full, it evicts the least recently used: first
 * those from {@code EVAL}, because a client that used {@code SCRIPT LOAD} may not load again. Safe
 * for use by many threads.
 */
final class ScriptCache {
  private static final int ENTRY_OVERHEAD_BYTES = 256;

  private final long maxBytes;

  @GuardedBy("this")
  private final SequencedMap<String, Script> evaluated = new LinkedHashMap<>();

  @GuardedBy("this")
  private final SequencedMap<String, Script> loaded = new LinkedHashMap<>();

  @GuardedBy("this")
  private long sizeBytes;

  ScriptCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns the cached instance, which may already be compiled. */
  synchronized Script add(Script script, boolean isLoaded) {
    SequencedMap<String, Script> target =
        isLoaded || loaded.containsKey(script.sha()) ? loaded : evaluated;
    Script kept = find(script.sha()).orElse(script);
    remove(kept);
    while (sizeBytes > 0 && sizeBytes + sizeOf(kept) > maxBytes) {
      remove((evaluated.isEmpty() ? loaded : evaluated).firstEntry().getValue());
    }
    target.putLast(kept.sha(), kept);
    sizeBytes += sizeOf(kept);
    return kept;
  }

  synchronized Optional<Script> find(String sha) {
    SequencedMap<String, Script> holder = loaded.containsKey(sha) ? loaded : evaluated;
    Optional<Script> found = Optional.ofNullable(holder.get(sha));
    found.ifPresent(script -> holder.putLast(sha, script));
    return found;
  }

  synchronized void remove(Script script) {
    if (loaded.remove(script.sha()) != null || evaluated.remove(script.sha()) != null) {
      sizeBytes -= sizeOf(script);
    }
  }

  synchronized void clear() {
    loaded.clear();
    evaluated.clear();
    sizeBytes = 0;
  }

  synchronized int count() {
    return loaded.size() + evaluated.size();
  }

  private static int sizeOf(Script script) {
    return script.source().size() + ENTRY_OVERHEAD_BYTES;
  }
}
