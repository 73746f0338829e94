package network.wcn.app.node.service.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.release.ReleaseMonitor;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import network.wcn.wire.onchain.ReleaseSettings;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReleaseMonitorTest {
  private static final Release INSTALLED = new Release(0, 7, 1);
  private static final Release NEXT = new Release(0, 8, 0);

  private final TestNetwork network = new TestNetwork();
  private final ReleaseMonitor monitor = new ReleaseMonitor(INSTALLED, network::view);
  private final CompletableFuture<TooOldException> ending = new CompletableFuture<>();

  @AutoClose
  private final ClusterTracker tracker =
      new ClusterTracker(
          network.cluster().connect(Optional.empty()),
          network.reader(),
          _ -> List.of(),
          Duration.ofDays(1),
          Ticker.system(),
          Metrics.none());

  private void set(NetworkReleases releases) {
    network
        .cluster()
        .apply(
            TestNetwork.OWNER,
            new ContractCall.UpdateSettings(
                ReleaseSettings.appliedTo(network.view().contract().settings(), releases)));
  }

  @Test
  void aRunningNodeEndsWhenALaterReleaseIsFinalized() {
    tracker.start();
    monitor.start(tracker, ending::complete);

    set(NetworkReleases.NONE.finalizing(NEXT));

    assertThat(ending.join())
        .hasMessageContaining("this node runs release 0.7.1, but release 0.8.0 has been finalized");
    assertThatThrownBy(() -> monitor.start(tracker, ending::complete))
        .as("and it does not start again")
        .isInstanceOf(TooOldException.class);
  }

  @Tag("require-release")
  @Test
  void aRequiredReleaseIsShownButEndsNoNode() {
    set(NetworkReleases.NONE.withRequired(Optional.of(new NetworkReleases.Required(NEXT, 0))));
    tracker.start();

    monitor.start(tracker, ending::complete);

    assertThat(ending).isNotDone();
    assertThat(monitor.json().path("required").asText()).isEqualTo("0.8.0");
  }
}
