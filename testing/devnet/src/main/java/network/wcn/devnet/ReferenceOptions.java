package network.wcn.devnet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.Output;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code wcn devnet} that let servers run the reference's programs. */
final class ReferenceOptions {
  /** The option {@code --reference} alone, which subcommands take, too. */
  static final class Directory {
    @Option(
        names = "--reference",
        paramLabel = "DIR",
        description =
            "Directory with wcn_node and wcn_db of the reference implementation. The devnet remembers it.")
    private Optional<Path> path = Optional.empty();

    boolean isGiven() {
      return path.isPresent();
    }

    ReferenceServers applyTo(ReferenceServers known) {
      return path.map(known::in).orElse(known);
    }
  }

  @Mixin private Directory directory = new Directory();

  @Option(
      names = "--reference-servers",
      split = ",",
      paramLabel = "SERVER",
      description =
          "Which servers of a new network run the reference, like 1,2/db,3/node-1; a number is a "
              + "whole operator (default with --reference: all).")
  private List<String> chosen = List.of();

  @Option(
      names = "--compatible",
      description =
          "Start a new network in compatible mode, so that the reference can join later (default with --reference).")
  private boolean isCompatible;

  /** Returns whether a new network begins in compatible mode. */
  boolean needsCompatibleMode() {
    return isCompatible || directory.isGiven() || !chosen.isEmpty();
  }

  /** Returns which servers run the reference in a new network. */
  ReferenceServers ofNew(DevnetFile file, Output output) {
    List<ServerName> names =
        chosen.isEmpty() && directory.isGiven() ? file.names() : chosen(file, output);
    return directory.applyTo(ReferenceServers.NONE).with(names, Program.REFERENCE).checked(file);
  }

  /**
   * Returns which servers run the reference in an existing network. The programs' directory may
   * change, but the choice of servers may not.
   */
  ReferenceServers ofExisting(DevnetFile file, ReferenceServers known, Output output) {
    ReferenceServers asked = ReferenceServers.NONE.with(chosen(file, output), Program.REFERENCE);
    if (!chosen.isEmpty() && !asked.servers().equals(known.servers())) {
      throw output.wrongUsage(
          "in this network the reference runs %s; change that with wcn devnet switch"
              .formatted(known.servers().isEmpty() ? "nowhere" : "as " + known.servers()));
    }
    if (directory.isGiven() && known.servers().isEmpty()) {
      output.note("No server of this network runs the reference; wcn devnet switch changes that.");
    }
    return directory.applyTo(known).checked(file);
  }

  private List<ServerName> chosen(DevnetFile file, Output output) {
    List<ServerName> names = new ArrayList<>();
    for (String word : chosen) {
      List<ServerName> meant =
          file.names().stream()
              .filter(name -> (name + "/").startsWith(word.strip() + "/"))
              .toList();
      if (meant.isEmpty()) {
        throw output.wrongUsage(
            "--reference-servers takes operators 1 to %d, or servers like 3/db or 3/node-1, got \"%s\""
                .formatted(file.operators().size(), word));
      }
      names.addAll(meant);
    }
    return names;
  }
}
