package network.wcn.app.network;

import java.util.Optional;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.probe.FinalizeCheck;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.wire.onchain.ReleaseSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn network finalize}. */
@Command(
    name = "finalize",
    description = {
      "Ends an upgrade: keeps earlier releases out, and switches to native mode. This cannot be undone.",
      "It first checks that all machines run this release. Afterwards they cannot be downgraded."
    })
final class FinalizeCommand implements Runnable {
  @Mixin private DirectoryOptions options = new DirectoryOptions();

  @Option(names = "--force", description = FinalizeCheck.FORCE)
  private boolean isForced;

  @Override
  public void run() {
    Release release = BuildVersion.current().release().withoutPatch();
    try (RunningNetwork network = options.connect()) {
      boolean isNew = ReleaseSettings.in(network.view().settings()).canFinalize(release);
      network.submitUntilDone(observed -> callToFinalize(observed, release));
      network.saveViewOrWarn();
      Release finalized = ReleaseSettings.in(network.view().settings()).finalized().orElseThrow();
      options.answer(
          "Release %s is finalized%s.".formatted(finalized, isNew ? "" : " already"),
          new JsonObject().put("finalized", finalized).put("changed", isNew));
    }
  }

  /**
   * Returns the call that finalizes the release, if needed. Checks the machines of the same view
   * that the call is based on.
   */
  private Optional<ContractCall> callToFinalize(ObservedNetwork observed, Release release) {
    ContractSettings settings = observed.view().settings();
    NetworkReleases releases = ReleaseSettings.in(settings);
    if (!releases.canFinalize(release)) {
      return Optional.empty();
    }
    FinalizeCheck.require(observed.view(), observed.operators(), isForced, options);
    return Optional.of(
        new ContractCall.UpdateSettings(
            ReleaseSettings.appliedTo(settings, releases.finalizing(release))));
  }
}
