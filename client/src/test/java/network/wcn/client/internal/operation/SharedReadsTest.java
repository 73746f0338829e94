package network.wcn.client.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.MapKey;
import org.junit.jupiter.api.Test;

class SharedReadsTest {
  private static final MapKey KEY = new MapKey(Namespace.SHARED, Bytes.utf8("key"));

  private final List<Integer> sentSizes = new ArrayList<>();
  private final List<CompletableFuture<LoadedKey>> sent = new ArrayList<>();
  private final SharedReads reads =
      new SharedReads((_, wanted) -> {
        sentSizes.add(wanted.fields().size());
        sent.add(new CompletableFuture<>());
        return sent.getLast();
      });

  private List<CompletableFuture<LoadedKey>> read(int fields) {
    return IntStream.range(0, fields)
        .mapToObj(i -> reads.read(KEY, Wanted.fields(List.of(Bytes.utf8("f" + i)))))
        .toList();
  }

  @Test
  void callersThatArriveDuringReadsShareTheNextOne() {
    List<CompletableFuture<LoadedKey>> results = read(5);
    sent.getFirst().complete(LoadedKey.guess(KEY, Optional.empty()));

    assertThat(sentSizes).containsExactly(1, 1, 3);
    assertThat(results)
        .map(CompletableFuture::isDone)
        .containsExactly(true, false, false, false, false);
  }

  @Test
  void aFailureReachesOnlyTheCallersOfThatRead() {
    List<CompletableFuture<LoadedKey>> results = read(3);
    sent.getFirst().completeExceptionally(new IllegalStateException());
    sent.getLast().complete(LoadedKey.guess(KEY, Optional.empty()));

    assertThat(results.getFirst()).isCompletedExceptionally();
    assertThat(results.getLast()).isCompleted();
  }

  @Test
  void aFullReadIsSentAtOnce() {
    var _ = read(SharedReads.MAX_RUNNING + SharedReads.MAX_FIELDS);

    assertThat(sentSizes).containsExactly(1, 1, SharedReads.MAX_FIELDS);
  }
}
