package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HintQueueTest {
  private final AtomicInteger dropped = new AtomicInteger();
  private final HintQueue<String> queue = new HintQueue<>(25, dropped::incrementAndGet);

  private void miss(String write, long nanos) {
    queue.add(new HintQueue.Hint<>(write, 10, nanos));
  }

  private List<String> take(int maxCount, long nanos) {
    return queue.take(maxCount, nanos).stream().map(HintQueue.Hint::write).toList();
  }

  @Test
  void aFullQueueKeepsTheLatestWrites() {
    List.of("set", "del", "set again").forEach(write -> miss(write, 0));

    assertThat(take(1, 0)).containsExactly("del");
    assertThat(take(9, 0)).containsExactly("set again");
    assertThat(dropped).hasValue(1);
  }

  @Test
  void aWriteOlderThanThreeHoursIsNotDelivered() {
    miss("old", 0);
    miss("recent", 1);

    assertThat(take(9, HintQueue.MAX_AGE.toNanos() + 1)).containsExactly("recent");
    assertThat(dropped).hasValue(1);
  }

  @Test
  void hintsAreKeptOnlyWhereFullRepairCannotReachEveryPeer() {
    ThreeReplicas network = ThreeReplicas.inCompatibleMode();
    network.c.replies = _ -> new RepairReply.Unsupported();
    network.settle();

    assertThat(HintQueue.isNeeded(network.a.gc.status())).isTrue();
    assertThat(HintQueue.isNeeded(network.c.gc.status())).isFalse();
  }

  @Test
  void aDatabaseOfTheReferenceGetsNoHints() {
    assertThat(HintQueue.isNeeded(new RepairReply.Unsupported())).isFalse();
    assertThat(HintQueue.mayDeliver(new RepairReply.Unsupported())).isFalse();
  }
}
