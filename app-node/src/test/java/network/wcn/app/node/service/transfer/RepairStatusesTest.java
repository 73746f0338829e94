package network.wcn.app.node.service.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import network.wcn.app.node.service.FakeLink;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.repair.RepairReply;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.rpc.QueuedFrames;
import org.junit.jupiter.api.Test;

class RepairStatusesTest {
  private final RepairStatuses statuses = new RepairStatuses(Ticker.system());
  private final FakeLink endsCalls =
      new FakeLink(FakeLink.streaming(new QueuedFrames(List.of())).target()) {
        @Override
        public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
          outcome.failed(new LinkException(LinkException.Kind.IO, "reset"));
        }
      };

  @Test
  void aFinalizedNetworkCopiesNothingFromASourceThatHasNotSentItsStatus() {
    NetworkReleases finalized = NetworkReleases.NONE.finalizing(ReleaseFence.OWN);

    assertThrows(ShardReader.MissedException.class, () -> statuses.ask(endsCalls, finalized));
  }

  @Test
  void inOtherNetworksThatSourceMayRunTheReference() throws Exception {
    assertEquals(new RepairReply.Unsupported(), statuses.ask(endsCalls, NetworkReleases.NONE));
  }
}
