package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.domain.replica.LossRules;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.port.storage.engine.FileTree;

/**
 * The file {@code MISSING.since}, which reveals that {@code MISSING} or {@code MISSING.state} was
 * replaced by an older copy. It is one line: the format number 1, {@code since}, and {@code new} or
 * {@code used}.
 *
 * @param since the time of the latest loss in Unix microseconds, from the database's {@link
 *     network.wcn.domain.keyspace.MissingShards}
 * @param isNew whether the database is {@link ReplicaPhase#NEW}
 */
record LatestLoss(long since, boolean isNew) {
  static final String NAME = "MISSING.since";

  private static final Pattern LINE = Pattern.compile("1 (-?[0-9]{1,19}) (new|used)\n");

  static LatestLoss of(Replica replica) {
    return new LatestLoss(replica.missing().since(), replica.dataPhase() == ReplicaPhase.NEW);
  }

  static boolean existsIn(Path directory) {
    return Files.exists(directory.resolve(NAME));
  }

  /** Returns nothing if the file is missing or damaged. */
  static Optional<LatestLoss> in(Path directory) throws IOException {
    if (!existsIn(directory)) {
      return Optional.empty();
    }
    Matcher line =
        LINE.matcher(Files.readString(directory.resolve(NAME), StandardCharsets.ISO_8859_1));
    return line.matches()
        ? Optional.of(new LatestLoss(Long.parseLong(line.group(1)), line.group(2).equals("new")))
        : Optional.empty();
  }

  /** Returns whether {@code saved} is older than this file. */
  boolean isLaterThan(Replica saved) {
    return LossRules.isOutdated(saved, since, isNew);
  }

  void saveIn(Path directory) throws IOException {
    if (!in(directory).equals(Optional.of(this))) {
      String line = "1 " + since + (isNew ? " new\n" : " used\n");
      FileTree.replace(directory.resolve(NAME), Bytes.utf8(line));
    }
  }
}
