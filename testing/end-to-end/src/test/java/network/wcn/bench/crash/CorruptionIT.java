package network.wcn.bench.crash;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.harness.Directories;
import network.wcn.harness.Extended;
import network.wcn.harness.Seeds;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a database never gives a wrong answer because its files are damaged. One bit after
 * another is flipped in the files of a stopped database, each in a fresh copy: it has to refuse to
 * open, or refuse reads, or answer everything as it was acknowledged.
 *
 * <p>{@code -Dwcn.flips=N} and {@code -Dwcn.seed=N} try more and others.
 */
@Extended
class CorruptionIT {
  private static final int FLIPS = Integer.getInteger("wcn.flips", TestTier.size(3, 6));
  private static final long SEED = Seeds.first(7);
  private static final String REFUSAL = ": the database is damaged; see wcn db salvage --help";

  /** What RocksDB and LMDB read when they open: their other files are for people, and for locks. */
  private static final Pattern FILES_THAT_COUNT =
      Pattern.compile(".*\\.sst|.*\\.log|MANIFEST.*|CURRENT|FORMAT|data\\.mdb");

  @TempDir private Path directory = Path.of("");

  @Tag("corruption")
  @ParameterizedTest
  @MethodSource("network.wcn.bench.crash.CrashedDatabase#engines")
  void noFlippedBitChangesAnAnswer(String engine) throws Exception {
    Path data = directory.resolve("data");
    Path whole = directory.resolve("whole");
    SplittableRandom random = new SplittableRandom(SEED);
    List<String> outcomes = new ArrayList<>();
    try (CrashedDatabase database = new CrashedDatabase(engine, data, List.of(), SEED)) {
      // A start flushes what the one before has logged, which makes files of every kind.
      for (int round = 0; round < 3; round++) {
        database.start();
        database.fill();
        database.kill();
      }
      Files.move(data, whole);
      for (int flip = 0; flip < FLIPS; flip++) {
        FileTree.remove(data);
        Directories.copy(whole, data);
        String flipped = flipOneBit(data, flip, random);
        outcomes.add(flipped + " " + outcome(database));
      }
    }
    assertTrue(outcomes.stream().anyMatch(each -> !each.endsWith("harmless")), outcomes::toString);
  }

  private String outcome(CrashedDatabase database) throws Exception {
    try {
      database.start();
    } catch (IOException e) {
      String said = String.valueOf(e.getMessage());
      assertTrue(
          said.contains("ended with status 1:") && said.contains(directory.toString()), said);
      return "refused at opening";
    }
    var refused = database.verify();
    assertTrue(
        refused.keySet().stream().allMatch(reason -> reason.endsWith(REFUSAL)), refused::toString);
    if (!refused.isEmpty()) {
      database.awaitReadiness(503, "\"corrupt\"");
    }
    database.kill();
    return refused.isEmpty() ? "harmless" : "refused when read";
  }

  /** Takes a file of another kind each time. */
  private static String flipOneBit(Path database, int turn, SplittableRandom random)
      throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(database)) {
      files =
          all.filter(file -> FILES_THAT_COUNT.matcher(file.getFileName().toString()).matches())
              .filter(file -> file.toFile().length() > 0)
              .sorted()
              .toList();
    }
    List<String> kinds = files.stream().map(CorruptionIT::kind).distinct().toList();
    String kind = kinds.get(turn % kinds.size());
    List<Path> candidates = files.stream().filter(file -> kind(file).equals(kind)).toList();
    Path file = candidates.get(random.nextInt(candidates.size()));
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      long offset = random.nextLong(bytes.length());
      bytes.seek(offset);
      int old = bytes.read();
      bytes.seek(offset);
      bytes.write(old ^ (1 << random.nextInt(Byte.SIZE)));
      return file.getFileName() + " at " + offset;
    }
  }

  /** Files of one kind are told apart by a number. */
  private static String kind(Path file) {
    return file.getFileName().toString().replaceAll("[0-9]+", "");
  }
}
