package network.wcn.app.oracle.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.HourSamples;
import network.wcn.port.storage.engine.FileTree;

/**
 * How many rounds an oracle has recorded in one hour. Without this count, a lost or outdated
 * samples file would silently change rewards.
 *
 * <p>The file {@code rounds/EPOCH/HOUR} holds the number. It is written after the samples, so a
 * crash never leaves it too high. Hours recorded by earlier releases have no such file, and are
 * trusted.
 *
 * @param rounds 0 if there is no file
 */
record RoundCount(Path file, int rounds) {
  /**
   * Reads the count. A corrupt file counts as one round, since its existence proves at least that.
   */
  static RoundCount read(Path directory, Epoch epoch, int hour) {
    Path file =
        directory.resolve("rounds").resolve(epoch.toString()).resolve(Integer.toString(hour));
    try {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
      return new RoundCount(file, text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 1);
    } catch (NoSuchFileException _) {
      return new RoundCount(file, 0);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ": " + InputException.describe(e), e);
    }
  }

  /** Throws if the content of {@code samplesFile} has fewer rounds than were recorded. */
  void check(EpochSamples hour, Path samplesFile) {
    int found = roundsIn(hour);
    if (found < rounds) {
      IOException loss =
          new IOException(
              ("%s is lost or an older copy: it has %s of %s recorded rounds; restore it, or"
                      + " delete %s to count the missing rounds as unobserved")
                  .formatted(samplesFile, found, rounds, file));
      throw new UncheckedIOException(loss.getMessage(), loss);
    }
  }

  /**
   * Adds the hour's new rounds to the count. Rounds whose samples were lost earlier stay counted.
   */
  void add(EpochSamples before, EpochSamples after) {
    int lost = Math.max(0, rounds - roundsIn(before));
    try {
      FileTree.createDirectories(file.resolveSibling(""));
      FileTree.replace(file, Bytes.utf8((lost + roundsIn(after)) + "\n"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + InputException.describe(e), e);
    }
  }

  private static int roundsIn(EpochSamples hour) {
    return (int)
        IntStream.range(0, Epoch.UNITS_PER_HOUR)
            .filter(unit ->
                hour.hours().values().stream()
                    .anyMatch(samples -> samples.verdicts().charAt(unit) != HourSamples.UNOBSERVED))
            .count();
  }
}
