package network.wcn.app.network.folder;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import network.wcn.app.base.input.InputException;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.domain.identity.OperatorId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The changes made by hand in the owner's directory since it was last synchronized. */
public final class LocalEdits {
  private static final Logger log = LoggerFactory.getLogger(LocalEdits.class);

  /** The plan must fit into one call to the voters. Repeated values compress to almost nothing. */
  private static final int MAX_TOTAL_BYTES = 32 << 10;

  private final NetworkPlan base;
  private final Map<OperatorId, CustomSettings> edited = new HashMap<>();

  public LocalEdits(NetworkDirectory directory) {
    this.base = directory.read();
    for (Machine machine : base.staying()) {
      Path folder = directory.folder(machine);
      try {
        if (FolderWriter.isFolderOf(folder, machine)) {
          edited.put(
              machine.account().id(), new FolderWriter(folder, base, machine).customFiles().read());
        }
      } catch (InputException e) {
        log.warn("Your settings in {} are not stored in the network: {}", folder, e.getMessage());
      }
    }
    if (sizeBytes() > MAX_TOTAL_BYTES) {
      log.warn(
          "Your settings are not stored in the network, because they and the files that they name exceed 32 KiB");
      edited.clear();
    }
  }

  private long sizeBytes() {
    return edited.values().stream()
        .flatMap(settings -> settings.entries().values().stream())
        .distinct()
        .mapToLong(String::length)
        .sum();
  }

  /** Returns the network's plan with these changes. */
  public NetworkPlan appliedTo(NetworkPlan plan) {
    // A change by release 0.5.0 drops all custom settings from the plan. That removes none.
    Map<OperatorId, CustomSettings> merged = new HashMap<>(base.customSettings());
    merged.putAll(plan.customSettings());
    edited.forEach((account, mine) -> {
      CustomSettings before = base.customSettings().getOrDefault(account, CustomSettings.NONE);
      if (!mine.equals(before)) {
        merged.put(account, merged.getOrDefault(account, before).withEdits(before, mine));
      }
    });
    return plan.withCustomSettings(merged);
  }
}
