package network.wcn.app.network;

import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.input.ByteSize;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.usage.ClientQuota;
import network.wcn.domain.usage.Quotas;
import network.wcn.wire.onchain.QuotaSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn network quota}: manages the limits of a private network's clients. */
@Command(
    name = "quota",
    description = {
      "Sets or shows a client's storage quota and rate limit.",
      "Over its quota, a client can read and delete but not store. Limits also apply to all clients that share its namespace. An omitted limit stays unchanged."
    })
final class QuotaCommand implements Runnable {
  private static final String NONE = "none";

  @Mixin private DirectoryOptions options = new DirectoryOptions();

  @Parameters(
      paramLabel = "NAME",
      description = "Name of the client, as given to wcn network grant.")
  private String name = "";

  @Option(
      names = "--storage",
      paramLabel = "SIZE",
      description = "Total size of keys and values, such as 500MB or 10GiB, or none.")
  private Optional<String> storage = Optional.empty();

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Operations per second in the whole network, or none.")
  private Optional<String> rate = Optional.empty();

  @Override
  public void run() {
    Optional<Long> maxBytes = storage.map(this::parseStorage);
    Optional<Integer> maxRate = rate.map(this::parseRate);
    try (RunningNetwork network = options.connect()) {
      if (maxBytes.isPresent() || maxRate.isPresent()) {
        network.submitUntilDone(observed -> change(observed, maxBytes, maxRate));
        network.saveViewOrWarn();
      }
      show(network.observe());
    }
  }

  private long parseStorage(String text) {
    return text.equalsIgnoreCase(NONE)
        ? ClientQuota.UNLIMITED
        : ByteSize.parse(text)
            .filter(bytes -> bytes > 0)
            .orElseThrow(() ->
                options.wrongUsage(
                    "--storage must be a positive size such as 500MB or 10GiB, or none; got "
                        + text));
  }

  private int parseRate(String text) {
    if (text.equalsIgnoreCase(NONE)) {
      return ClientQuota.UNLIMITED;
    }
    if (!text.matches("[0-9]{1,18}")) {
      throw options.wrongUsage(
          "--rate must be a number of operations per second, or none; got " + text);
    }
    options.requireRange("--rate", Long.parseLong(text), 1, ClientQuota.MAX_RATE);
    return Integer.parseInt(text);
  }

  private Optional<ContractCall> change(
      ObservedNetwork observed, Optional<Long> maxBytes, Optional<Integer> maxRate) {
    ClientQuota old = quotaIn(observed);
    ClientQuota next =
        old.withLimits(
            maxBytes.orElse(old.maxBytes()), maxRate.orElse(old.maxOperationsPerSecond()));
    ContractSettings before = observed.view().settings();
    ContractSettings after =
        QuotaSettings.appliedTo(
            before,
            quotasIn(observed).withLimitsOf(new Quotas(List.of(next))),
            observed.plan().clusterKey());
    return after.equals(before)
        ? Optional.empty()
        : Optional.of(new ContractCall.UpdateSettings(after));
  }

  private static Quotas quotasIn(ObservedNetwork observed) {
    return SealedPlan.quotas(observed.plan(), observed.view().settings());
  }

  private ClientQuota quotaIn(ObservedNetwork observed) {
    return quotasIn(observed)
        .named(name)
        .orElseThrow(() ->
            new CommandException(
                observed.plan().client(name).isPresent()
                    ? "the namespace of %s is unknown; put its file back at %s"
                        .formatted(name, options.directory().clientFile(name))
                    : "there is no client %s; the clients are %s"
                        .formatted(name, observed.plan().clients().keySet())));
  }

  private void show(ObservedNetwork observed) {
    ClientQuota quota = quotaIn(observed);
    List<String> sharing =
        quotasIn(observed).namesOf(quota.namespace()).stream()
            .filter(other -> !other.equals(name))
            .toList();
    String text =
        "%s has %s and %s."
            .formatted(
                name,
                quota.limitsStorage()
                    ? "a storage quota of " + ByteSize.format(quota.maxBytes())
                    : "no storage quota",
                quota.limitsRate()
                    ? "a limit of " + quota.maxOperationsPerSecond() + " operations per second"
                    : "no rate limit");
    options.answer(
        sharing.isEmpty()
            ? text
            : text
                + "\nIt shares its namespace with "
                + String.join(", ", sharing)
                + ". The lowest limits apply to them together.",
        new JsonObject()
            .put("name", name)
            .put("namespace", quota.namespace())
            .put(
                "max_bytes",
                Optional.of(quota).filter(ClientQuota::limitsStorage).map(ClientQuota::maxBytes))
            .put(
                "max_operations_per_second",
                Optional.of(quota)
                    .filter(ClientQuota::limitsRate)
                    .map(ClientQuota::maxOperationsPerSecond))
            .put("shared_with", sharing));
  }
}
