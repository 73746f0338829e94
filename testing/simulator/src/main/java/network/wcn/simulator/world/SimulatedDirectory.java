package network.wcn.simulator.world;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.instance.NetworkId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.transfer.TransferRecord;

/** A snapshot of everything that a simulated database has on its disk. */
public record SimulatedDirectory(
    List<SimulatedDatabase.ExportedRecord> records,
    Replica replica,
    Optional<TransferRecord> transferRecord,
    DirectoryIdentity identity,
    long roundSeconds) {

  /** Returns the complete directory of the same operator in another network, with the same keys. */
  public static SimulatedDirectory ofAnotherNetwork(World world, int slot) {
    long now = world.clocks.unixSeconds();
    StoredRecord record =
        StoredRecord.value(
            Bytes.utf8("of another network"),
            new Expiration(now + 3_600),
            new RecordVersion((now + 60) * 1_000_000));
    NetworkId other = new NetworkId(SimulatedChain.NETWORK.contract(), 2);
    return new SimulatedDirectory(
        IntStream.range(0, world.settings.keys())
            .mapToObj(key ->
                new SimulatedDatabase.ExportedRecord(
                    new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(key)), record))
            .toList(),
        Replica.lacking(MissingShards.NONE),
        Optional.empty(),
        DirectoryIdentity.adopted(now)
            .withOwner(Optional.of(new DirectoryOwner(other, SimulatedChain.id(slot)))),
        /* roundSeconds= */ 0);
  }
}
