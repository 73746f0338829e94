package network.wcn.simulator.world;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;

/** The running databases of a network of the reference, and one of its coordinators. */
interface ReferenceServers {
  /** Returns the answer of a database, or empty if it fails. */
  Optional<Answer> call(int database, Operation operation);

  Optional<Answer> coordinate(Operation operation);

  /** Sends a record by bulk transfer. */
  void load(int database, RecordKey key, StoredRecord record);

  /** Returns the stored bytes of a record, as a bulk transfer has them. */
  Optional<Bytes> stored(int database, RecordKey key);
}
