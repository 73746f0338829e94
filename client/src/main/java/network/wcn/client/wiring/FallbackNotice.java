package network.wcn.client.wiring;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import network.wcn.adapter.quic.library.QuicLibrary;

/**
 * Warns once if QUIC has fallen back to the pure Java implementation although {@code WCN_TRANSPORT}
 * did not select it. Thread-safe.
 */
final class FallbackNotice {
  private final Consumer<String> warn;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  FallbackNotice(Consumer<String> warn) {
    this.warn = warn;
  }

  /**
   * Notes that a transport is opened.
   *
   * @param named the value of {@code WCN_TRANSPORT}
   */
  void opened(QuicLibrary library, Optional<String> named) {
    boolean isChosen = named.equals(Optional.of(library.toString()));
    if (library == QuicLibrary.KWIK && !isChosen && !hasWarned.getAndSet(true)) {
      warn.accept(
          "The native QUIC library does not load here, so the WCN client uses its pure"
              + " Java implementation, which has had no external audit. WCN_TRANSPORT=kwik"
              + " chooses it without this warning. On Linux, check that java.io.tmpdir is"
              + " writable and not mounted noexec.");
    }
  }
}
