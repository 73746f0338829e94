package network.wcn.port.storage.engine;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.StoreException;
import org.junit.jupiter.api.Test;

/** Checks that a database is not closed while calls still use it. */
final class OpenGateTest {
  private final OpenGate gate = new OpenGate();
  private final List<String> done = new CopyOnWriteArrayList<>();

  private ExportCursor guarded() {
    return gate.guard(
        new ExportCursor() {
          @Override
          public Optional<ExportedRecord> next() {
            return Optional.empty();
          }

          @Override
          public void close() {
            done.add("cursor");
          }
        });
  }

  @Test
  void closingWaitsForCallsInside() throws InterruptedException {
    gate.enter();
    Thread closing = Thread.ofPlatform().start(() -> gate.close(() -> done.add("closed")));
    await().until(() -> closing.getState() == Thread.State.WAITING || !closing.isAlive());
    done.add("inside");
    gate.leave();
    closing.join();
    assertEquals(List.of("inside", "closed"), done);
  }

  @Test
  void cursorsAreClosedOnceAndBeforeTheDatabase() {
    ExportCursor cursor = guarded();
    gate.close(() -> done.add("database"));
    cursor.close();
    assertEquals(List.of("cursor", "database"), done);
    assertEquals(
        StoreException.Kind.CLOSED, assertThrows(StoreException.class, cursor::next).kind());
  }

  @Test
  void aClosedCursorIsNotUsedAgain() {
    ExportCursor cursor = guarded();
    assertEquals(Optional.empty(), cursor.next());
    cursor.close();
    assertEquals(
        StoreException.Kind.CLOSED, assertThrows(StoreException.class, cursor::next).kind());
    gate.close(() -> done.add("database"));
    assertEquals(List.of("cursor", "database"), done);
  }
}
