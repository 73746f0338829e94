package network.wcn.gateway.connection;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.gateway.command.Action;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.scheduler.LaneExceededException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one command, and charges the values that it reads for its reply to the memory budget. */
final class MeteredRun {
  private static final Logger log = LoggerFactory.getLogger(MeteredRun.class);

  private final Action.Work work;
  private final BufferBudget.Share memory;
  private final long maxBytes;
  private final boolean hasOverdraft;
  private final AtomicLong readBytes = new AtomicLong();

  /** With {@code hasOverdraft}, the reply may exceed the budget. */
  MeteredRun(Action.Work work, BufferBudget.Share memory, long maxBytes, boolean hasOverdraft) {
    this.work = work;
    this.memory = memory;
    this.maxBytes = maxBytes;
    this.hasOverdraft = hasOverdraft;
  }

  /**
   * Runs the command, blocking. Returns empty if it is a read that lacked memory and must be
   * retried.
   */
  Optional<Reply> reply() {
    try {
      return Optional.of(work.run(this::reserve));
    } catch (NoRoomException _) {
      if (readBytes.get() > maxBytes) {
        return Optional.of(tooLarge(maxBytes));
      }
      return work.writes()
          ? failure(
              "ERR GATEWAY_MAX_BUFFER_BYTES has no room for the reply; the write may still take effect")
          : Optional.empty();
    } catch (LaneExceededException e) {
      throw e;
    } catch (RuntimeException e) {
      log.atError().addKeyValue("command", work.command()).setCause(e).log("A command failed");
      return failure("ERR the gateway has failed; its log says why");
    } finally {
      memory.release(readBytes.get());
    }
  }

  static Reply tooLarge(long maxBytes) {
    return new Reply.Failure(
        "ERR the reply has more than %d bytes; ask for fewer keys, or use HSCAN"
            .formatted(maxBytes));
  }

  private static Optional<Reply> failure(String text) {
    return Optional.of(new Reply.Failure(text));
  }

  private void reserve(long bytes) {
    memory.reserve(bytes);
    boolean lacksRoom =
        work.writes() ? memory.isExhausted() : memory.isOverBudget() && !hasOverdraft;
    long totalBytes = readBytes.addAndGet(bytes);
    if (bytes >= 0 && (totalBytes > maxBytes || lacksRoom || memory.isClosed())) {
      throw new NoRoomException();
    }
  }

  private static final class NoRoomException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
