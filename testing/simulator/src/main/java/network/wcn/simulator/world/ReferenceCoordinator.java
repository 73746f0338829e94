package network.wcn.simulator.world;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;

/**
 * Models how a node of the reference implementation coordinates one operation outside a migration.
 * It asks all five replicas, and needs three equal replies. {@code ReferenceModelTest} compares it
 * with the real one.
 */
final class ReferenceCoordinator {
  private static final int MAJORITY = 3;

  private final Operation operation;
  private final List<Integer> replicas;
  private final Caller caller;
  private final Consumer<Optional<Answer>> whenAnswered;
  private final Map<Integer, Answer> answers = new LinkedHashMap<>();
  private Optional<Answer> agreed = Optional.empty();
  private int endedCount;

  /** Sends an operation without a trailer. The reply is empty if the call fails. */
  @FunctionalInterface
  interface Caller {
    void call(int replica, Operation operation, Consumer<Optional<Answer>> whenEnded);
  }

  /** Prepares the operation; {@code whenAnswered} gets no answer if it fails. */
  ReferenceCoordinator(
      Operation operation,
      List<Integer> replicas,
      Caller caller,
      Consumer<Optional<Answer>> whenAnswered) {
    this.operation = operation;
    this.replicas = replicas;
    this.caller = caller;
    this.whenAnswered = whenAnswered;
  }

  void begin() {
    replicas.forEach(replica -> caller.call(replica, operation, reply -> onReply(replica, reply)));
  }

  private void onReply(int replica, Optional<Answer> reply) {
    reply.ifPresent(answer -> answers.put(replica, answer));
    if (agreed.isEmpty() && reply.isPresent() && hasMajority(answers.values(), reply.get())) {
      agreed = reply;
      whenAnswered.accept(agreed);
    }
    if (++endedCount == replicas.size()) {
      agreed.ifPresentOrElse(this::repair, () -> whenAnswered.accept(reconciled()));
    }
  }

  /** Only a value is written back, with its own version. */
  private void repair(Answer result) {
    if (operation instanceof Operation.Get(RecordKey key)
        && result instanceof Answer.Found(var found)
        && found.isPresent()) {
      LiveRecord live = found.get();
      Operation write = new Operation.Set(key, live.value(), live.expiration(), live.version());
      answers.forEach((replica, answer) -> {
        if (!answer.equals(result)) {
          caller.call(replica, write, _ -> {});
        }
      });
    }
  }

  private Optional<Answer> reconciled() {
    return switch (operation) {
      case Operation.HCard _ ->
          answers.values().stream()
              .sorted(Comparator.comparingLong(answer -> ((Answer.Cardinality) answer).count()))
              .skip(MAJORITY - 1)
              .findFirst();
      case Operation.HScan _ when answers.size() >= MAJORITY -> Optional.of(commonPage());
      default -> Optional.empty();
    };
  }

  /** The fields are sorted by their bytes, which is not the order of the cursor. */
  private Answer commonPage() {
    List<MapPage> pages =
        answers.values().stream().map(answer -> ((Answer.Page) answer).page()).toList();
    List<MapEntry> all = pages.stream().flatMap(page -> page.entries().stream()).toList();
    List<MapEntry> common =
        all.stream()
            .distinct()
            .filter(entry -> hasMajority(all, entry))
            .sorted(Comparator.comparing(MapEntry::field))
            .toList();
    return new Answer.Page(
        new MapPage(common, pages.stream().filter(MapPage::hasNext).count() >= MAJORITY));
  }

  private static <T> boolean hasMajority(Collection<T> votes, T candidate) {
    return Collections.frequency(votes, candidate) >= MAJORITY;
  }
}
