package network.wcn.app.network.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.input.TextFile;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.cli.setup.SettingsText;
import network.wcn.domain.Bytes;

/**
 * Finds the {@link CustomSettings} in a machine's directory, and writes them to it.
 *
 * @param generated the settings that {@link FolderWriter} generates, by file name
 */
record CustomFiles(Path folder, Map<String, SettingsText> generated) {
  private static final List<String> SETTINGS_FILES =
      List.of("db.env", "node.env", "voter.env", "relay.env", "gateway.env", "backup.env");

  private static final int MAX_FILE_BYTES = 16 << 10;

  /**
   * Settings for a machine's identity and place in the network. They always come from the plan, and
   * are never custom.
   */
  private static final Pattern PLANNED =
      Pattern.compile(
          "SECRET_KEY|ADMIN_PASSWORD|ALLOWED_PEER_IDS|DATABASE_PEER_ID|SMART_CONTRACT_.*|REGION"
              + "|PUBLIC_ADDRESS|(RPC_SERVER|RAFT)_BIND_ADDRESS|.*_SERVER_PORT|RPC_PROVIDER_URL.*"
              + "|RAFT_(OWNER|VOTERS|GENESIS|DIR)");

  /**
   * Returns how the directory differs from what is generated.
   *
   * @throws InputException if a file is unreadable or invalid
   */
  CustomSettings read() {
    Map<String, String> entries = new HashMap<>();
    for (String file : SETTINGS_FILES) {
      if (Files.exists(folder.resolve(file))) {
        changesIn(file)
            .forEach((name, value) -> {
              entries.put(file + ":" + name, value);
              String referenced = value.replaceFirst("^\\./", "");
              if (isSmallFile(referenced)) {
                entries.put(referenced, TextFile.read(folder.resolve(referenced)).text());
              }
            });
      }
    }
    return new CustomSettings(entries);
  }

  private boolean isSmallFile(String name) {
    return name.matches(CustomSettings.FILE_NAME)
        && Files.isRegularFile(folder.resolve(name))
        && folder.resolve(name).toFile().length() <= MAX_FILE_BYTES
        && TextFile.isDecoded(TextFile.decode(TextFile.readBytes(folder.resolve(name))));
  }

  private Map<String, String> changesIn(String file) {
    Map<String, String> defaults = defaultsOf(file);
    Map<String, String> found = new HashMap<>(GivenVariables.inFile(folder.resolve(file)));
    defaults.keySet().forEach(name -> found.putIfAbsent(name, ""));
    found
        .entrySet()
        .removeIf(setting ->
            PLANNED.matcher(setting.getKey()).matches()
                || setting.getValue().equals(defaults.getOrDefault(setting.getKey(), "")));
    return found;
  }

  private Map<String, String> defaultsOf(String file) {
    return generated.getOrDefault(file, new SettingsText()).secretValues();
  }

  /** Writes what has changed since {@code before}. Other lines and comments stay. */
  void write(CustomSettings before, CustomSettings next) throws IOException {
    for (String entry : next.changedSince(before)) {
      Optional<String> value = Optional.ofNullable(next.entries().get(entry));
      String[] fileAndName = entry.split(":", 2);
      if (fileAndName.length == 2) {
        writeSetting(fileAndName[0], fileAndName[1], value);
      } else if (value.isPresent()) {
        update(entry, _ -> value.get());
      }
    }
  }

  private void writeSetting(String file, String name, Optional<String> value) throws IOException {
    if (file.equals("voter.env") && !generated.containsKey(file)) {
      return; // Do not create voter.env, because the machine would then start a voter.
    }
    if (generated.containsKey(file) && Files.notExists(folder.resolve(file))) {
      return; // Nor the file of a service that has been switched off.
    }
    update(
        file,
        new SettingsText().put(name, value.orElse(defaultsOf(file).getOrDefault(name, "")))
            ::appliedTo);
  }

  /** A file that ends up with only comments is deleted, because it would start a service. */
  private void update(String name, UnaryOperator<String> change) throws IOException {
    Path file = folder.resolve(name);
    String old = Files.exists(file) ? TextFile.read(file).text() : "";
    String text = change.apply(old);
    if (text.equals(old)) {
      return;
    }
    if (SETTINGS_FILES.contains(name)
        && text.lines().allMatch(line -> line.matches("\\s*([#;].*)?"))) {
      Files.delete(file);
    } else {
      SecretFolder.write(file, Bytes.utf8(text));
    }
  }
}
