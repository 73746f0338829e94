package network.wcn.gateway.command;

import static network.wcn.gateway.command.Requests.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PerRecordHashTtlTest {
  private static final Store.Options OPTIONS =
      new Store.Options(Records.UNLIMITED, false, true, false);

  private final InMemoryNetwork network = new InMemoryNetwork(Records.UNLIMITED);
  private final WcnClient client = connectWithoutAtomicKeys();
  private final Records records = client.namespace(SecretKey.random());
  private final Instant now = Instant.ofEpochSecond(network.now().getEpochSecond());
  private final Store store = new Store(records, InstantSource.fixed(now), OPTIONS);

  private WcnClient connectWithoutAtomicKeys() {
    network.setAtomicKeys(false);
    return network.connect();
  }

  @AfterEach
  void stop() {
    client.close();
  }

  private long secondsOf(String key, String field) {
    return records.hgetExp(key, field).orElseThrow().unixSeconds() - now.getEpochSecond();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HEXPIRE h 50 FIELDS 1 f",
        "HEXPIRE h 50 LT FIELDS 1 f; HEXPIRE h 70 LT FIELDS 1 f",
        "HGETEX h EX 50 FIELDS 1 f",
        "HSETEX h EX 50 FIELDS 1 f 1",
        "HSETEX h FXX EX 50 FIELDS 1 f 1; HSETEX h FNX EX 70 FIELDS 1 f 1; HINCRBY h f 1",
        "HSET g f 1 other 1; HEXPIRE g 50 FIELDS 1 f; RENAME g h"
      })
  void aFieldKeepsItsOwnTtlWhenThatOfItsHashChanges(String requests) {
    var _ = run(store, "HSET h f 1 other 1; " + requests + "; EXPIRE h 100; EXPIRE h 900");
    assertEquals(List.of(50L, 900L), List.of(secondsOf("h", "f"), secondsOf("h", "other")));

    var _ = run(store, "PERSIST h");
    assertEquals(Reply.array(Reply.of(50), Reply.of(-1)), run(store, "HTTL h FIELDS 2 f other"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"HSET h f 2", "HPERSIST h FIELDS 1 f", "HSET h f 2; EXPIRE h 50"})
  void aFieldThatHasLostItsOwnTtlFollowsItsHash(String requests) {
    var _ = run(store, "HSETEX h EX 50 FIELDS 1 f 1; " + requests + "; EXPIRE h 900");
    assertEquals(900, secondsOf("h", "f"));
  }

  @Test
  void noFieldOutlivesItsHash() {
    var _ = run(store, "HSETEX h EX 50 FIELDS 1 f 1; EXPIRE h 20");
    assertEquals(20, secondsOf("h", "f"));
  }

  /** A store looks at its clock before each write, so the clock lets the other command cut in. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "HSET h f 2",
        "HSET h g 2",
        "HSETNX h g 2",
        "HSETEX h FIELDS 1 g 2",
        "HINCRBY h g 2",
        "HINCRBYFLOAT h g 2",
        "HGETEX h PERSIST FIELDS 1 f",
        "EXPIRE h 200"
      })
  void whereverAnotherClientChangesTheTtlAllFieldsEndWithTheHash(String request) {
    AtomicInteger untilCut = new AtomicInteger();
    InstantSource cutting =
        () -> {
          if (untilCut.decrementAndGet() == 0) {
            var _ = run(store, "EXPIRE h 900");
          }
          return now;
        };
    for (int step = 1; untilCut.get() <= 0; step++) {
      var _ = run(store, "DEL h; HSET h f 1; EXPIRE h 100");
      untilCut.set(step);

      var _ = run(new Store(records, cutting, OPTIONS), request);

      Reply end = run(store, "EXPIRETIME h");
      assertThat(records.hscan(Bytes.utf8("h"), 9, Optional.empty()).entries())
          .as("step %d", step)
          .isNotEmpty()
          .allMatch(entry -> Reply.of(entry.record().expiration().unixSeconds()).equals(end));
    }
  }
}
