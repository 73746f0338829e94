package network.wcn.app.node.service.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.FakeLink;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;

class HintedHandoffTest {
  private static final Bytes REQUEST = Bytes.utf8("a request");
  private static final Bytes DONE =
      StorageCodec.encodeResponse(StorageResponse.of(Answer.Done.INSTANCE));
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Ticker ticker = () -> 0;
  private final PrometheusMetrics metrics = new PrometheusMetrics(ticker);
  private final FakeLink database =
      FakeLink.streamingAnew(() -> {
        throw new AssertionError("hints need no streams");
      });
  private final HintedHandoff hints =
      new HintedHandoff(
          new OperatorLink(List.of(database), TIMEOUT, ticker), 1_000, ticker, metrics);
  private final OperatorLink link = new OperatorLink(List.of(database), TIMEOUT, hints, ticker);
  private final List<ReplicaReply.Reason> failures = new ArrayList<>();

  private static RepairReply statusBeside(boolean isPeerReference) {
    RepairHistory.Peer peer = new RepairHistory.Peer(1, 1, 1, 1, 0, isPeerReference);
    RepairHistory history = new RepairHistory(0, false, new TreeMap<>(Map.of(1, peer)), 1, 1, 0);
    return new RepairReply.Status(1, 1, history, RepairProgress.NONE, DatabaseGc.Health.OK, true);
  }

  private void callWhileTheDatabaseIsDown(RpcMethod method) {
    database.setOpen(false);
    hints.onCheckIn(new RepairReply.Failed("it does not answer"));
    call(method);
    database.setOpen(true);
  }

  private void call(RpcMethod method) {
    link.call(
        method,
        REQUEST,
        Deadline.after(ticker, TIMEOUT),
        new OperatorLink.Listener() {
          @Override
          public void answered(Payload response) {
            assertThat(response.encoded()).as("a hint is no acknowledgement").isNotEqualTo(DONE);
          }

          @Override
          public void failed(ReplicaReply.Reason reason) {
            failures.add(reason);
          }
        });
  }

  @Test
  void besideTheReferenceAMissedWriteFailsAndIsDeliveredWhenTheDatabaseIsBack() {
    hints.onCheckIn(statusBeside(true));
    callWhileTheDatabaseIsDown(StorageMethod.DEL);
    callWhileTheDatabaseIsDown(StorageMethod.GET);
    assertThat(failures).hasSize(2);
    assertThat(metrics.text()).contains("wcn_node_hints 1");

    hints.onCheckIn(statusBeside(true));

    assertThat(database.calls())
        .extracting(FakeLink.Call::method)
        .containsExactly(StorageMethod.DEL);
    assertThat(database.calls().getFirst().request()).isEqualTo(REQUEST);
    database.calls().getFirst().answer(DONE);
    assertThat(metrics.text()).contains("wcn_node_hints 0", "wcn_node_hints_delivered 1");
  }

  @Test
  void aDeliveryThatFailsIsRepeatedAtTheNextCheckIn() {
    hints.onCheckIn(statusBeside(true));
    callWhileTheDatabaseIsDown(StorageMethod.SET);
    hints.onCheckIn(statusBeside(true));
    database.calls().getFirst().fail(LinkException.Kind.TIMEOUT);

    hints.onCheckIn(statusBeside(true));

    assertThat(database.calls()).hasSize(2);
  }

  @Test
  void aWriteThatAClosingDatabaseRefusesIsKeptUntilItIsStored() {
    Bytes closing =
        StorageCodec.encodeResponse(StorageResponse.of(Refusal.network("the database is closing")));
    hints.onCheckIn(statusBeside(true));
    call(StorageMethod.SET);

    database.calls().getLast().answer(closing);
    hints.onCheckIn(statusBeside(true));
    assertThat(database.calls()).hasSize(2);
    database.calls().getLast().answer(closing);
    hints.onCheckIn(statusBeside(true));
    database.calls().getLast().answer(DONE);

    assertThat(metrics.text()).contains("wcn_node_hints 0", "wcn_node_hints_delivered 1");
  }

  @Test
  void whereFullRepairReachesEveryPeerNothingIsKept() {
    hints.onCheckIn(statusBeside(false));

    callWhileTheDatabaseIsDown(StorageMethod.SET);

    assertThat(metrics.text()).contains("wcn_node_hints 0");
  }
}
