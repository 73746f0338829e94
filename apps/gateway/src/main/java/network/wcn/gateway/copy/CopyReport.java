package network.wcn.gateway.copy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.domain.Bytes;

/**
 * Counts what a copy does, and prints a JSON line to standard error for each key that it leaves
 * out. Safe for use by many threads.
 */
public final class CopyReport {
  private final Output output;
  private final LongAdder strings = new LongAdder();
  private final LongAdder fields = new LongAdder();
  private final LongAdder skipped = new LongAdder();
  private final LongAdder expired = new LongAdder();
  private volatile String percentage = "";

  public CopyReport(Output output) {
    this.output = output;
  }

  public void copied(Item item) {
    (item.field().isPresent() ? fields : strings).increment();
  }

  public void skipped(Item.Name name, Optional<Bytes> field, String reason) {
    skipped.increment();
    output.note(ItemJson.identify(name, field).put("skipped", reason).toString());
  }

  /** This is normal for a live source, and does not make the copy fail. */
  public void expired(Item.Name name, Optional<Bytes> field) {
    expired.increment();
    output.note(ItemJson.identify(name, field).put("skipped", "expired or deleted").toString());
  }

  /** Prints each text only once. */
  public void warn(String text) {
    output.warn(text);
  }

  /** Notes how far the source has been read, in any unit; {@code total} is 0 if it is unknown. */
  public void reached(long done, long total) {
    percentage = total == 0 ? "" : Math.min(100, 100 * done / total) + " %, ";
  }

  /** Returns the text of the progress line. */
  public String progress(long elapsedSeconds) {
    return percentage + WorkProgress.time(Duration.ofSeconds(elapsedSeconds)) + ": " + counts();
  }

  private String counts() {
    return "%s strings and %s hash fields copied, %s skipped, %s expired"
        .formatted(strings, fields, skipped, expired);
  }

  /** Prints the totals, and returns the exit status. */
  public int finish() {
    output.answer(
        counts(),
        new JsonObject()
            .put("strings", strings.sum())
            .put("fields", fields.sum())
            .put("skipped", skipped.sum())
            .put("expired", expired.sum()));
    return skipped.sum() == 0 ? ExitStatus.DONE : ExitStatus.FAILED;
  }
}
