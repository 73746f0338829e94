package network.wcn.client.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import network.wcn.client.OperationException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;

class ReferencePagesTest {
  @Test
  void aPageEndsWithTheFieldThatTheNextOneFollows() {
    assertThat(read(3, _ -> page(true, "f1", "f10", "f2")))
        .isEqualTo(page(true, "f1", "f2", "f10"));
  }

  @Test
  void anEmptyPageThatIsNotTheLastIsReadAgainWithMoreFields() {
    assertThat(read(1, count -> count < 100 ? page(true) : page(false, "y", "z")))
        .isEqualTo(page(true, "y"));
  }

  @Test
  void aMapWhosePagesStayEmptyIsNotTakenForAbsent() {
    assertThatThrownBy(() -> read(1, _ -> page(true))).hasCauseInstanceOf(OperationException.class);
  }

  private static MapPage read(int count, IntFunction<MapPage> node) {
    var scan = new Operation.HScan(Namespace.SHARED, Bytes.utf8("map"), count, Optional.empty());
    Answer answer =
        ReferencePages.read(
                scan,
                sent ->
                    CompletableFuture.completedFuture(
                        new Answer.Page(node.apply(((Operation.HScan) sent).count()))))
            .join();
    return ((Answer.Page) answer).page();
  }

  private static MapPage page(boolean hasNext, String... names) {
    LiveRecord record = new LiveRecord(Bytes.empty(), Expiration.NEVER, new RecordVersion(1));
    return new MapPage(
        Stream.of(names).map(name -> new MapEntry(Bytes.utf8(name), record)).toList(), hasNext);
  }
}
