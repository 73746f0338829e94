package network.wcn.cli.admin;

import java.util.Optional;
import java.util.function.UnaryOperator;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.cli.contract.Change;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.ContractSession;
import network.wcn.cli.contract.RequiredReleaseOptions;
import network.wcn.cli.probe.FinalizeCheck;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.wire.onchain.ReleaseSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn admin release}: announces and finalizes releases. */
@Command(name = "release", description = "Announces a required release, and finalizes an upgrade.")
final class ReleaseCommand extends CommandGroup {
  @Command(
      name = "show",
      description = "Prints the mode, and the finalized and the required release.")
  void show(@Mixin ContractOptions contract) {
    contract.run(
        session -> contract.output().answer(json(ReleaseSettings.in(session.view().settings()))));
  }

  @Command(
      name = "require",
      description = {
        "Announces that operators must install a release by a date.",
        "They see it in wcn status and get an alert. No server stops until the release is finalized."
      })
  void require(@Mixin ChangeOptions contract, @Mixin RequiredReleaseOptions options) {
    Optional<NetworkReleases.Required> required = options.required(contract.output());
    contract.change(session -> change(session, old -> old.withRequired(required)));
  }

  @Command(
      name = "finalize",
      description = {
        "Switches the network to native mode, and keeps earlier releases out. This cannot be undone.",
        "It first checks that all nodes and databases run it. Afterwards, earlier releases and the"
            + " reference can no longer take part."
      })
  void finalizeRelease(
      @Mixin ChangeOptions contract,
      @Option(names = "--force", description = FinalizeCheck.FORCE) boolean isForced) {
    contract.change(session -> {
      FinalizeCheck.require(session, isForced, contract.output());
      return change(session, old -> old.finalizing(BuildVersion.current().release()));
    });
  }

  private static Change change(ContractSession session, UnaryOperator<NetworkReleases> edit) {
    ContractSettings settings = session.view().settings();
    NetworkReleases old = ReleaseSettings.in(settings);
    NetworkReleases next = edit.apply(old);
    return Change.of(
        "",
        json(old),
        json(next),
        new ContractCall.UpdateSettings(
            next.equals(old) ? settings : ReleaseSettings.appliedTo(settings, next)));
  }

  private static JsonObject json(NetworkReleases releases) {
    return new JsonObject()
        .put("mode", releases.mode())
        .put("finalized", releases.finalized().map(Release::toString).orElse("none"))
        .put("required", releases.required().map(each -> each.release().toString()).orElse("none"))
        .put("required_by", releases.required().map(RequiredReleaseOptions::deadlineOf));
  }
}
