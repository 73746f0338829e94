package network.wcn.bench.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.record.RecordVersion;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints how fast records of 1 KiB move into a database, out of it, and from one into another.
 * {@code -Dwcn.records=N} moves more than 2,000.
 */
class TransferBenchIT {
  private static final int RECORDS = Integer.getInteger("wcn.records", 2_000);

  @TempDir private Path directory = Path.of("");

  @Test
  void everyRecordMoves() throws Exception {
    try (DatabaseServer source = DatabaseServer.serving(directory.resolve("source"));
        DatabaseServer target = DatabaseServer.serving(directory.resolve("target"))) {
      LinkTarget from = source.target("secondary");
      LinkTarget to = target.target("secondary");
      Namespace namespace = new Namespace(OperatorId.ZERO, 0);
      RecordVersion version = new RecordVersion(WallClock.system().unixMicros());

      Transfer written = Transfer.fill(from, namespace, version, RECORDS, 1_024);
      Transfer read = Transfer.read(from);
      Transfer copied = Transfer.copy(from, to);

      System.out.printf("written: %s%nread: %s%ncopied: %s%n", written, read, copied);
      assertEquals(RECORDS, copied.records());
      assertEquals(written.bytes(), Transfer.read(to).bytes());
    }
  }
}
