package network.wcn.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.direct.DirectRequest;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.usage.Verdict;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.fault.RecoveryTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs writes beyond a storage quota on simulated replicas. */
class SimulatedQuotaTest {
  private static final RecordKey KEY =
      new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(0));
  private static final StorageResponse CONFLICT = StorageResponse.of(Answer.Decided.CONFLICT);

  private final World world = new World(0, RecoveryTest.CALM, World.Kind.WITH_OUTAGES);
  private final SimulatedNode node = world.nodes().getFirst();

  @BeforeEach
  void waitUntilTheNetworkTakesWrites() {
    world.queue.runUntil(world.nowNanos() + Recovery.SETTLING_NANOS, () -> {});
  }

  private RecordVersion now() {
    return new RecordVersion(node.clock.unixMicros());
  }

  private Operation.Set set(String value) {
    return new Operation.Set(
        KEY, Bytes.utf8(value), new Expiration(node.clock.unixSeconds() + 3_600), now());
  }

  private StorageResponse await(Consumer<Consumer<StorageResponse>> call) {
    List<StorageResponse> responses = new ArrayList<>();
    call.accept(responses::add);
    world.queue.runUntil(world.nowNanos() + SimulatedNode.DEADLINE_NANOS, () -> {});
    assertThat(responses).hasSize(1);
    return responses.getFirst();
  }

  private StorageResponse serve(Operation operation) {
    return await(
        answer -> node.admission().serve(SimulatedChain.CLIENT, this, operation, false, answer));
  }

  private StorageResponse serveDirectly(Operation operation) {
    OptionalLong version = OptionalLong.of(node.view().contract().keyspaceVersion());
    DirectRequest request =
        new DirectRequest(
            SimulatedChain.id(node.slot),
            node.view().contract().migration().id(),
            new StorageRequest(operation, version, Optional.empty()));
    return await(answer -> node.serveDirectly(request, answer));
  }

  private Answer run(Operation operation) {
    return assertInstanceOf(StorageResponse.Succeeded.class, serve(operation)).answer();
  }

  private Optional<String> value() {
    Answer.Found found = (Answer.Found) run(new Operation.Get(KEY));
    return found.record().map(LiveRecord::value).map(Bytes::toUtf8);
  }

  private static void assertOverQuota(StorageResponse response) {
    assertThat(assertInstanceOf(StorageResponse.Refused.class, response).refusal().message())
        .hasValueSatisfying(message -> assertThat(message).contains("storage quota exceeded"));
  }

  @Test
  void aValueCannotGrowWhileTheQuotaIsExceeded() {
    var _ = run(set("old"));
    world.quota.setExceeded(true);

    var _ = run(set("no"));
    assertOverQuota(serve(set("larger")));
    assertEquals(Optional.of("no"), value());

    world.quota.setExceeded(false);
    var _ = run(set("larger"));
    assertEquals(Optional.of("larger"), value());
  }

  @Test
  void aDirectCallFollowsTheSameRule() {
    var _ = run(set("old"));
    world.quota.setExceeded(true);

    assertInstanceOf(StorageResponse.Succeeded.class, serveDirectly(set("no")));
    assertOverQuota(serveDirectly(set("larger")));
  }

  @Test
  void aFailingConditionIsAConflict() {
    var _ = run(set("old"));
    world.quota.setExceeded(true);
    Condition stale = new Condition(new RecordVersion(1), Optional.empty());

    assertEquals(CONFLICT, serve(new Operation.Conditional(set("larger"), Condition.ABSENT, 1)));
    assertEquals(CONFLICT, serve(new Operation.Conditional(set("larger"), stale, 2)));
    assertEquals(Optional.of("old"), value());
  }

  @Test
  void aRetryLearnsThatItsFirstAttemptWasApplied() {
    Operation request = new Operation.Conditional(set("larger"), Condition.ABSENT, 1);
    Answer applied = run(request);
    var _ = run(set("new"));
    world.quota.setExceeded(true);

    assertEquals(applied, run(request));
  }

  @Test
  void aConditionThatHoldsOnlyAfterTheReadChangesNothing() {
    var _ = run(set("old"));
    Operation.Set next = set("no");
    Condition foreseen = new Condition(next.version(), Optional.empty());
    world.quota.setExceeded(true);
    Operation admitted = admit(new Operation.Conditional(set("larger"), foreseen, 1));

    var _ = run(next);

    assertEquals(CONFLICT, await(answer -> node.coordinate(admitted, false, answer)));
    assertEquals(Optional.of("no"), value());
  }

  private Operation admit(Operation operation) {
    Verdict first = world.quota.admission().checkQuota(SimulatedChain.CLIENT, operation);
    Verdict.ReadFirst check = assertInstanceOf(Verdict.ReadFirst.class, first);
    return assertInstanceOf(Verdict.Run.class, check.next().apply(run(check.read()))).operation();
  }
}
