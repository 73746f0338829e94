package network.wcn.app.network.folder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.wcn.app.base.input.InputException;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.domain.identity.OperatorId;

/** The changes made by hand in the owner's directory since it was last synchronized. */
public final class LocalEdits {
  /** The plan must fit into one call to the voters. Repeated values compress to almost nothing. */
  private static final int MAX_TOTAL_BYTES = 32 << 10;

  private final NetworkDirectory directory;
  private final NetworkPlan base;
  private final Map<Machine, CustomSettings> edited = new HashMap<>();
  private final List<String> problems = new ArrayList<>();

  public LocalEdits(NetworkDirectory directory) {
    this.directory = directory;
    this.base = directory.read();
    for (Machine machine : base.remainingMachines()) {
      try {
        if (FolderWriter.isFolderOf(directory.folder(machine), machine)) {
          edited.put(machine, read(machine, base, machine));
        }
      } catch (InputException e) {
        problems.add(
            "your settings of %s are not stored in the network: %s"
                .formatted(machine.host(), e.getMessage()));
      }
    }
    if (sizeBytes() > MAX_TOTAL_BYTES) {
      problems.add(
          "your settings are not stored in the network, because they and the files that they name exceed 32 KiB");
      edited.clear();
    }
  }

  /**
   * Returns how the folder of {@code machine} differs from what is generated for {@code planned}.
   */
  private CustomSettings read(Machine machine, NetworkPlan plan, Machine planned) {
    return new FolderWriter(directory.folder(machine), plan, planned).customFiles().read();
  }

  private long sizeBytes() {
    return edited.values().stream()
        .flatMap(settings -> settings.entries().values().stream())
        .distinct()
        .mapToLong(String::length)
        .sum();
  }

  /** Returns why some of the changes cannot be stored. The caller must show these to the user. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** Returns the network's plan with these changes. */
  public NetworkPlan appliedTo(NetworkPlan plan) {
    Map<OperatorId, CustomSettings> merged = new HashMap<>(plan.customSettings());
    for (Machine machine : edited.keySet()) {
      OperatorId account = machine.account().id();
      CustomSettings before = base.customSettingsOf(machine);
      CustomSettings manual = manualEdits(machine, plan);
      if (!manual.equals(before)) {
        merged.put(account, merged.getOrDefault(account, before).withEdits(before, manual));
      }
    }
    return plan.withCustomSettings(merged);
  }

  /**
   * Returns the manual edits, without values that an interrupted command has already generated from
   * {@code plan}.
   */
  private CustomSettings manualEdits(Machine machine, NetworkPlan plan) {
    Map<String, String> entries =
        new HashMap<>(Objects.requireNonNull(edited.get(machine)).entries());
    plan.findByAccount(machine.account().id())
        .filter(_ -> !entries.isEmpty())
        .map(planned -> read(machine, plan, planned).entries())
        .ifPresent(differing ->
            entries
                .keySet()
                .removeIf(name ->
                    !differing.containsKey(name)
                        && !base.customSettingsOf(machine).entries().containsKey(name)));
    return new CustomSettings(entries);
  }
}
