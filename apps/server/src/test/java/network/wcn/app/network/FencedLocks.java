package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.client.RequestId;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordVersion;

/**
 * Carries a held, a released and an expired lock through the steps of a test. Their versions start
 * from a plain write, which is five minutes ahead of what a compare-and-set would choose. So a
 * token goes back if a step forgets one.
 */
final class FencedLocks {
  private static final Bytes HOLDER = Bytes.utf8("holder");
  private static final Duration DAY = Duration.ofDays(1);

  private final Map<String, RecordVersion> tokens = new HashMap<>();
  private RequestId heldBy;

  FencedLocks(Path clientFile) {
    try (WcnClient client = WcnClient.connect(clientFile)) {
      heldBy = takeAll(client.records());
    }
  }

  /** Checks that the locks are as they were left, and that their next holders get higher tokens. */
  void assertIntact(Path clientFile) {
    try (WcnClient client = WcnClient.connect(clientFile)) {
      RecordHandle held = client.records().at("held");
      RecordVersion token = Objects.requireNonNull(tokens.get("held"));
      assertEquals(Optional.empty(), held.setIfAbsent(HOLDER, DAY));
      assertEquals(
          Optional.of(token),
          held.withRequestId(heldBy).setIfAbsent(HOLDER, DAY),
          "a repeated request");
      assertTrue(held.delIfVersion(token));
      tokens.forEach((name, old) -> {
        RecordHandle lock = client.records().at(name);
        assertThat(lock.setIfAbsent(HOLDER, DAY).orElseThrow()).as(name).isGreaterThan(old);
        assertFalse(lock.delIfVersion(old), name);
      });
      heldBy = takeAll(client.records());
    }
  }

  private RequestId takeAll(Records records) {
    RequestId id = records.at("held").newRequestId();
    for (String name : List.of("held", "released", "expired")) {
      RecordHandle lock = records.at(name).withRequestId(id);
      lock.del();
      tokens.put(
          name,
          lock.setIfAbsent(HOLDER, name.equals("expired") ? Duration.ofSeconds(1) : DAY)
              .orElseThrow());
    }
    assertTrue(records.at("released").delIfVersion(Objects.requireNonNull(tokens.get("released"))));
    await().until(() -> records.at("expired").get().isEmpty());
    return id;
  }
}
