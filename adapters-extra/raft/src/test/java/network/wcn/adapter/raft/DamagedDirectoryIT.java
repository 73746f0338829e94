package network.wcn.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import network.wcn.domain.membership.ContractView;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages the files that a crash has left of the only voter of a group. With nobody to copy from,
 * it has to hold every change, or refuse to start.
 */
@Timeout(240)
@Extended
class DamagedDirectoryIT {
  @TempDir static Path home;
  private static LocalVoters voter;
  private static ContractView acknowledged;

  private enum Damage {
    LOST,
    EMPTIED,
    HALVED,
    OLDER
  }

  /** Leaves two closed segments and an open one, two snapshots, and changes after the second. */
  @BeforeAll
  static void aVoterCrashes() throws IOException {
    voter = new LocalVoters(home, 1);
    voter.found(0);
    voter.deploy();
    for (int run = 0; run < 2; run++) {
      voter.awaitExport(0, voter.change(2).version());
      voter.copyWhileRunning(0, home.resolve("older"));
      voter.stop(0);
      voter.start(0);
    }
    voter.awaitExport(0, voter.change(1).version());
    for (Path file : FileTree.filesOf(voter.directory(0))) {
      if (file.toString().contains("log_inprogress")) {
        Files.copy(file, home.resolve("older").resolve(voter.directory(0).relativize(file)));
      }
    }
    acknowledged = voter.change(2);
    voter.awaitExport(0, acknowledged.version());
    voter.copyWhileRunning(0, home.resolve("crashed"));
    voter.stop(0);
  }

  @AfterEach
  void stop() throws IOException {
    voter.close();
  }

  private static List<Path> crashedFiles() throws IOException {
    LocalVoters.copy(home.resolve("crashed"), voter.directory(0));
    return FileTree.filesOf(voter.directory(0));
  }

  private static Path newest(String prefix) throws IOException {
    return crashedFiles().stream()
        .filter(file -> file.getFileName().toString().matches(prefix + "[\\d_]+"))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Returns a file's content without the zeros that Ratis writes in advance. */
  private static byte[] content(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int size = bytes.length;
    while (size > 0 && bytes[size - 1] == 0) {
      size--;
    }
    return Arrays.copyOf(bytes, size);
  }

  private static void damage(Path file, Damage damage) throws IOException {
    Path older = home.resolve("older").resolve(voter.directory(0).relativize(file));
    switch (damage) {
      case LOST -> Files.delete(file);
      case EMPTIED -> Files.write(file, new byte[0]);
      case HALVED -> Files.write(file, Arrays.copyOf(content(file), content(file).length / 2));
      case OLDER -> {
        if (Files.exists(older)) {
          Files.copy(older, file, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  private static void assertGoesOn(String after) throws IOException {
    assertEquals(acknowledged, voter.viewOf(0), after);
    ContractView next = voter.change(1);
    voter.stop(0);
    voter.start(0);
    assertEquals(next, voter.viewOf(0), after);
    voter.stop(0);
  }

  @Test
  void aTornLastEntryIsCutOff() throws IOException {
    Path segment = newest("log_inprogress_");
    byte[] torn = Files.readAllBytes(segment);
    CodedInputStream entries = CodedInputStream.newInstance(torn);
    entries.skipRawBytes("RaftLog1".length());
    for (int size; (size = entries.readRawVarint32()) > 0; ) {
      entries.skipRawBytes(size + Integer.BYTES);
    }
    byte[] beginningOf100Bytes = {100, 8, 3, 16};
    System.arraycopy(beginningOf100Bytes, 0, torn, entries.getTotalBytesRead() - 1, 4);
    Files.write(segment, torn);

    voter.start(0);

    assertGoesOn("a torn entry");
  }

  @Test
  void anOlderSnapshotStandsInForADamagedOne() throws IOException {
    damage(newest("snapshot\\."), Damage.HALVED);

    voter.start(0);

    assertGoesOn("a damaged snapshot");
  }

  @Test
  void aLogThatLacksAnAcknowledgedChangeDoesNotStartAndIsStillExported() throws IOException {
    for (Damage damage : Damage.values()) {
      damage(newest("log_inprogress_"), damage);

      IOException refusal = assertThrows(IOException.class, () -> voter.start(0), damage::name);

      String message = String.valueOf(refusal.getMessage());
      assertTrue(
          message.contains("its log ends at") && message.contains("wcn voter export"), message);
      assertEquals(acknowledged, VoterDirectory.export(voter.directory(0)).orElseThrow().view());
    }
  }

  @Test
  void theLogIsExportedWithoutTheKeptExports() throws IOException {
    List<Path> _ = crashedFiles();
    FileTree.remove(voter.directory(0).resolve("exports"));

    assertEquals(acknowledged, VoterDirectory.export(voter.directory(0)).orElseThrow().view());
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void whicheverFileIsLostCutOrOlderNoChangeIsUndone() throws IOException {
    for (Path file : crashedFiles()) {
      for (Damage damage : Damage.values()) {
        String what = file.getFileName() + " " + damage;
        List<Path> _ = crashedFiles();
        damage(file, damage);
        assertEquals(
            acknowledged, VoterDirectory.export(voter.directory(0)).orElseThrow().view(), what);
        try {
          voter.start(0);
        } catch (IOException e) {
          assertTrue(String.valueOf(e.getMessage()).contains("wcn voter export"), what + ": " + e);
          continue;
        }
        assertGoesOn(what);
      }
    }
  }
}
