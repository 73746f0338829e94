package network.wcn.devnet;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.file.NetworkFile;

/**
 * The file {@code reference.json}: which servers of a devnet run the reference's programs.
 *
 * @param directory holds {@code wcn_node} and {@code wcn_db}; empty until {@code --reference} is
 *     given
 * @param servers their names, like {@code 3/db}
 */
record ReferenceServers(String directory, Set<String> servers) {
  /** The file's name in a network's directory. */
  static final String NAME = "reference.json";

  static final ReferenceServers NONE = new ReferenceServers("", Set.of());

  private static final JsonMapper MAPPER = new JsonMapper();

  ReferenceServers {
    servers = Collections.unmodifiableSet(new TreeSet<>(servers));
  }

  static ReferenceServers read(Path file) {
    return Files.exists(file)
        ? NetworkFile.read(file, parser -> MAPPER.readValue(parser, ReferenceServers.class))
        : NONE;
  }

  String json() {
    return MAPPER.valueToTree(this).toPrettyString();
  }

  Program programOf(ServerName name) {
    return servers.contains(name.toString()) ? Program.REFERENCE : Program.JAVA;
  }

  ReferenceServers in(Path other) {
    return new ReferenceServers(other.toAbsolutePath().normalize().toString(), servers);
  }

  ReferenceServers with(Collection<ServerName> names, Program program) {
    Set<String> changed = new TreeSet<>(servers);
    for (ServerName name : names) {
      boolean _ =
          switch (program) {
            case JAVA -> changed.remove(name.toString());
            case REFERENCE -> changed.add(name.toString());
          };
    }
    return new ReferenceServers(directory, changed);
  }

  /**
   * Returns the reference's program for a server.
   *
   * @throws CommandException if it is not there, or cannot be run
   */
  Path executable(ServerName name) {
    if (directory.isEmpty()) {
      throw new CommandException(
          "name the directory with the reference's wcn_node and wcn_db: --reference DIR");
    }
    Path program = Path.of(directory, name.isDatabase() ? "wcn_db" : "wcn_node");
    if (!Files.isRegularFile(program)) {
      throw new CommandException(
          "%s needs the reference's program, but there is no file %s; name its directory with --reference"
              .formatted(name, program));
    }
    if (!Files.isExecutable(program)) {
      throw new CommandException(program + " is not executable");
    }
    return program;
  }

  /**
   * Checks that every server's program exists, and returns this.
   *
   * @throws CommandException if one is missing, or if the network has regions or a placement
   */
  ReferenceServers checked(DevnetFile network) {
    if (!servers.isEmpty() && (!network.regions().isEmpty() || network.replicas() != null)) {
      throw new CommandException(
          "the reference cannot run in a devnet with --regions or --replicas; use another --dir");
    }
    if (!servers.isEmpty() && !network.compatible()) {
      throw new CommandException(
          "the reference cannot run in a devnet in native mode; start one with --compatible in another --dir");
    }
    servers.stream().map(ServerName::parse).forEach(this::executable);
    return this;
  }
}
