package network.wcn.clientapp;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.time.Instant;
import java.util.List;
import network.wcn.app.base.input.InputException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS context for new connections. It is reloaded when its files change, so renewing a
 * certificate needs no restart.
 */
final class TlsContext {
  private static final Logger log = LoggerFactory.getLogger(TlsContext.class);

  private final TlsFiles files;
  private List<Long> modifiedMillis;
  private volatile SslContext context;
  private volatile Instant expiry;

  TlsContext(TlsFiles files) {
    this.files = files;
    this.modifiedMillis = modifiedMillis(files);
    this.expiry = files.expiry();
    this.context = files.load();
  }

  private static List<Long> modifiedMillis(TlsFiles files) {
    return List.of(files.chain().toFile().lastModified(), files.key().toFile().lastModified());
  }

  /** Returns when the certificate in use expires, which may not be the one in the files. */
  Instant expiry() {
    return expiry;
  }

  SslHandler newHandler(ByteBufAllocator allocator) {
    return context.newHandler(allocator);
  }

  /** Reloads the files if they have changed. If they are invalid, the old context stays in use. */
  synchronized void refresh() {
    List<Long> modified = modifiedMillis(files);
    if (modified.equals(modifiedMillis)) {
      return;
    }
    modifiedMillis = modified;
    try {
      Instant renewed = files.expiry();
      context = files.load();
      expiry = renewed;
      log.info("Reloaded the TLS certificate for new connections");
    } catch (InputException e) {
      log.atWarn()
          .addKeyValue("cause", e.getMessage())
          .log("Could not reload the TLS certificate; the previous one stays in use");
    }
  }
}
