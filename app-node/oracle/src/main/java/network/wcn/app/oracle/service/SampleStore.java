package network.wcn.app.oracle.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.app.base.disk.DiskCalls;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.HourSamples;
import network.wcn.domain.incentive.HourUsage;
import network.wcn.domain.incentive.Usage;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.incentive.SamplesCodec;

/**
 * Stores an oracle's samples in a directory, in the text format in which they are published.
 *
 * <ul>
 *   <li>{@code samples/EPOCH/HOUR.txt}: one hour's samples of all operators. The file is replaced
 *       atomically and synced after each probe round, so a crash loses at most the rounds that the
 *       {@link Sampler} still holds.
 *   <li>{@code reports/HASH.txt}: the samples of all oracles from which the report or the usage
 *       accounts with that hash were computed.
 *   <li>{@code signatures/DIGEST}: this oracle's signature of a report.
 *   <li>{@code NETWORK}: the network to which the directory belongs.
 * </ul>
 *
 * <p>Only one process may record samples, but any process may read them. Methods throw {@link
 * UncheckedIOException} if the disk fails or a file is damaged, or if an hour has fewer rounds than
 * its {@link RoundCount}.
 */
public final class SampleStore {
  private final Path directory;
  private final DiskCalls disk;

  public SampleStore(Path directory) {
    this(directory, DiskCalls.UNTIMED);
  }

  SampleStore(Path directory, DiskCalls disk) {
    this.directory = directory;
    this.disk = disk;
  }

  /**
   * Creates the directories up front, so that they are owned by the oracle's user even if root
   * later submits a report by hand.
   */
  void create() throws IOException {
    FileTree.createDirectories(directory.resolve("samples"));
    FileTree.createDirectories(directory.resolve("reports"));
    FileTree.createDirectories(directory.resolve("signatures"));
  }

  /**
   * Checks the directory with {@link #requireNetwork}, and marks it as this network's if it has no
   * marker yet, because it is new or from an earlier release.
   */
  void bind(long chainId, OperatorId rewards) {
    requireNetwork(chainId, rewards);
    if (!Files.exists(networkFile())) {
      write(networkFile(), networkText(chainId, rewards) + "\n");
    }
  }

  /**
   * Throws if the directory belongs to another network. Its samples would use another registry's
   * operator IDs, and reward the wrong operators.
   */
  public void requireNetwork(long chainId, OperatorId rewards) {
    String expectedNetwork = networkText(chainId, rewards);
    Optional<String> foreignNetwork =
        read(networkFile()).map(String::strip).filter(text -> !text.equals(expectedNetwork));
    if (foreignNetwork.isPresent()) {
      IOException mismatch =
          new IOException(
              ("%s holds the samples of \"%s\", but this is %s. Correct ORACLE_DIR; if the"
                      + " samples do belong to this network, delete %s")
                  .formatted(directory, foreignNetwork.get(), expectedNetwork, networkFile()));
      throw new UncheckedIOException(mismatch.getMessage(), mismatch);
    }
  }

  private Path networkFile() {
    return directory.resolve("NETWORK");
  }

  private static String networkText(long chainId, OperatorId rewards) {
    return "rewards contract " + rewards + " on chain " + Long.toUnsignedString(chainId);
  }

  /**
   * Adds a round of probes. An existing result for the same 15-second sampling unit is not
   * overwritten.
   *
   * @param latencyMicros by the operator's registry ID; empty for an operator that is down
   */
  synchronized void record(
      long time, Map<Long, OptionalLong> latencyMicros, Map<Long, AuditTally> audits) {
    Epoch epoch = Epoch.at(time);
    int unit = epoch.unitsBefore(time);
    int hour = unit / Epoch.UNITS_PER_HOUR;
    Path file = hourFile(epoch, hour);
    timedWrite(() -> {
      EpochSamples before = readHour(epoch, file);
      EpochSamples after = before.with(unit, latencyMicros).withAudits(unit, audits);
      write(file, List.of(after));
      RoundCount.read(directory, epoch, hour).add(before, after);
    });
  }

  /** Adds the usage that operators reported for their databases, keyed by registry ID. */
  synchronized void recordUsage(long time, Map<Long, Usage> answers) {
    Epoch epoch = Epoch.at(time);
    int unit = epoch.unitsBefore(time);
    Path file = hourFile(epoch, unit / Epoch.UNITS_PER_HOUR);
    timedWrite(() -> write(file, List.of(readHour(epoch, file).withUsage(unit, answers))));
  }

  public EpochSamples samples(Epoch epoch) {
    Map<EpochSamples.Key, HourSamples> hours = new HashMap<>();
    Map<EpochSamples.Key, AuditTally> audits = new HashMap<>();
    Map<EpochSamples.Key, HourUsage> usage = new HashMap<>();
    for (int hour = 0; hour < Epoch.HOURS; hour++) {
      EpochSamples samples = checkedHour(epoch, hour);
      hours.putAll(samples.hours());
      audits.putAll(samples.audits());
      usage.putAll(samples.usage());
    }
    return new EpochSamples(epoch, hours, audits, usage, Optional.empty());
  }

  private EpochSamples checkedHour(Epoch epoch, int hour) {
    return disk.timed(
        "a read",
        () -> {
          // Read the count first, so that a concurrent round cannot look like lost samples.
          RoundCount count = RoundCount.read(directory, epoch, hour);
          Path file = hourFile(epoch, hour);
          EpochSamples samples = readHour(epoch, file);
          count.check(samples, file);
          return samples;
        });
  }

  private void timedWrite(Runnable write) {
    disk.timed(
        "a write",
        () -> {
          write.run();
          return this;
        });
  }

  void saveEvidence(Bytes reportHash, List<EpochSamples> oracles) {
    timedWrite(() -> write(evidenceFile(reportHash), oracles));
  }

  /**
   * Returns the text of the samples behind a report or its accounts, if this oracle computed them.
   */
  public Optional<String> evidence(Bytes reportHash) {
    return disk.timed("a read", () -> read(evidenceFile(reportHash)));
  }

  void saveSignature(Bytes digest, Bytes signature) {
    timedWrite(() -> write(signatureFile(digest), signature.toHex() + "\n"));
  }

  /** Returns this oracle's signature of a report's digest as text, if it has signed that. */
  Optional<String> signature(Bytes digest) {
    return disk.timed("a read", () -> read(signatureFile(digest)));
  }

  private Path signatureFile(Bytes digest) {
    return directory.resolve("signatures").resolve(digest.toHex());
  }

  private Path hourFile(Epoch epoch, int hour) {
    return directory.resolve("samples").resolve(epoch.toString()).resolve(hour + ".txt");
  }

  private Path evidenceFile(Bytes reportHash) {
    return directory.resolve("reports").resolve(reportHash.toHex() + ".txt");
  }

  private static EpochSamples readHour(Epoch epoch, Path file) {
    try {
      return read(file)
          .map(text -> SamplesCodec.decode(epoch, text).getFirst())
          .orElseGet(() -> new EpochSamples(epoch, Map.of()));
    } catch (MalformedMessageException e) {
      throw new UncheckedIOException(
          file
              + " is damaged ("
              + e.getMessage()
              + "); restore it, or delete it and its file in rounds/ to count its hour as unobserved",
          new IOException(e));
    }
  }

  private static Optional<String> read(Path file) {
    try {
      return Optional.of(Bytes.wrap(Files.readAllBytes(file)).toUtf8());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ": " + InputException.describe(e), e);
    }
  }

  private static void write(Path file, List<EpochSamples> oracles) {
    write(file, SamplesCodec.encode(oracles));
  }

  private static void write(Path file, String text) {
    try {
      FileTree.createDirectories(file.resolveSibling(""));
      FileTree.replace(file, Bytes.utf8(text));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + InputException.describe(e), e);
    }
  }
}
