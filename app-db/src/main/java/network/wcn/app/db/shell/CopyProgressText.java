package network.wcn.app.db.shell;

import java.time.Duration;
import network.wcn.app.db.switching.DatabaseCopy;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.port.time.Ticker;

/** Formats the progress of a copy as one line. Thread-safe. */
final class CopyProgressText {
  private final Ticker ticker;
  private volatile String text = "Connecting";

  // The current pass, and the shard and time at which this command first saw it. The pass may have
  // begun earlier.
  private volatile String pass = "";
  private volatile int firstShard;
  private volatile long passBegunNanos;

  CopyProgressText(Ticker ticker) {
    this.ticker = ticker;
  }

  void onStatus(DatabaseCopy.Status status) {
    if (!status.pass().equals(pass)) {
      pass = status.pass();
      firstShard = status.nextShard();
      passBegunNanos = ticker.nanos();
    }
    int doneShards = status.nextShard() - firstShard;
    String share = status.pass() + ": " + 100 * status.nextShard() / ShardId.COUNT + " %";
    if (doneShards <= 0) {
      text = share;
      return;
    }
    // Keys are hashed, so all shards are about the same size.
    Duration left =
        Duration.ofNanos(ticker.nanos() - passBegunNanos)
            .dividedBy(doneShards)
            .multipliedBy(ShardId.COUNT - status.nextShard());
    text =
        "%s, %s records, %s MB, %s min %s s left"
            .formatted(
                share,
                status.counts().records(),
                status.counts().bytes() / 1_000_000,
                left.toMinutes(),
                left.toSecondsPart());
  }

  String text() {
    return text;
  }
}
