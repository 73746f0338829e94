package network.wcn.app.network;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.network.folder.Instructions;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.folder.NewDirectory;
import network.wcn.app.network.plan.Machine.Account;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.running.PlanDiscovery;
import network.wcn.app.network.running.RunningNetwork;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn network pull}: updates or recreates the owner's directory from the plan stored in the
 * network.
 */
@Command(
    name = "pull",
    description = {
      "Updates the local directory from the running network.",
      "With --from and --key-file, it recreates a lost directory."
    })
final class PullCommand implements Callable<Integer> {
  private static final int USUAL_HTTP_PORT = 3012;

  @Mixin private DirectoryOptions options = new DirectoryOptions();

  @Option(
      names = "--from",
      paramLabel = "HOST[:PORT]",
      description = "A running machine, optionally with its metrics port (default 3012).")
  private Optional<String> from = Optional.empty();

  @Option(names = "--key-file", paramLabel = "FILE", description = "A copy of owner/owner.key.")
  private Optional<Path> keyFile = Optional.empty();

  @Override
  public Integer call() throws IOException {
    NetworkDirectory directory = options.directory();
    if (!Files.exists(directory.planFile())) {
      if (from.isEmpty() || keyFile.isEmpty()) {
        throw options.wrongUsage(
            "there is no " + directory.planFile() + "; pass --from and --key-file to rebuild it");
      }
      NetworkPlan plan = PlanDiscovery.fetch(votersAt(from.get()), Account.read(keyFile.get()));
      try (NewDirectory created = NewDirectory.begin(directory, plan)) {
        directory.save(plan);
        created.finish();
      }
    }
    List<String> settingsProblems = new ArrayList<>();
    try (Closeable _ = directory.lock();
        RunningNetwork network =
            RunningNetwork.connect(
                directory, planToConnectWith(directory.read()), settingsProblems::add)) {
      network.synchronize();
      if (!settingsProblems.isEmpty()) {
        throw new CommandException(
            String.join("; ", settingsProblems) + ". Correct that, and pull again");
      }
      ObservedNetwork observed = network.observe();
      options.answer(
          "%s is up to date. Machines: %s. Clients: %s."
              .formatted(
                  directory.path(),
                  NetworkPlan.hosts(observed.plan().machines()),
                  String.join(", ", observed.clientNames())),
          new JsonObject()
              .put("result", "done")
              .put("machines", new Instructions(directory).json(observed.plan().machines()))
              .put("clients", observed.clientNames()));
    }
    return ExitStatus.DONE;
  }

  /**
   * Returns the plan to connect with: the local one, updated by {@code --key-file} and {@code
   * --from}.
   */
  private NetworkPlan planToConnectWith(NetworkPlan local) {
    NetworkPlan keyed = keyFile.map(Account::read).map(local::withOwner).orElse(local);
    if (from.isEmpty()) {
      return keyed;
    }
    NetworkPlan fetched = PlanDiscovery.fetch(votersAt(from.get()), keyed.owner());
    if (!fetched.address().equals(local.address())) {
      throw new CommandException(
          from.get() + " belongs to another network than this directory; name an empty one");
    }
    return fetched;
  }

  private List<VoterAddress> votersAt(String machine) {
    String address = machine.contains(":") ? machine : machine + ":" + USUAL_HTTP_PORT;
    try {
      URI page = options.checked(() -> URI.create("http://" + address + PlanDiscovery.PAGE));
      return PlanDiscovery.votersOn(HttpPage.get(page).parseJson());
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandException("no wcn server answers at TCP " + address, e);
    }
  }
}
