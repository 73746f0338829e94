package network.wcn.client;

import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;

/** Names operations in metrics and spans. */
final class OperationNames {
  private OperationNames() {}

  /** Returns the name of the method of {@link Records} that makes such an operation. */
  static String of(Operation operation) {
    String name =
        switch (operation) {
          case Operation.Get _ -> "get";
          case Operation.GetExp _ -> "getExp";
          case Operation.Set _ -> "set";
          case Operation.SetExp _ -> "setExp";
          case Operation.Del _ -> "del";
          case Operation.HCard _ -> "hcard";
          case Operation.HScan _ -> "hscan";
          case Operation.CompareAndSet conditional ->
              conditional.write() instanceof Operation.Set ? "setIf" : "delIf";
          case Operation.Batch batch ->
              batch.stopsIfFound() ? of(batch.parts().getFirst()) : "pipeline";
          case Operation.ReadKey _ -> "readKey";
          case Operation.UpdateKey _ -> "updateKey";
          case Operation.ListKeys _ -> "listKeys";
        };
    boolean isField =
        operation instanceof Operation.OfRecord one && one.recordKey() instanceof RecordKey.Field;
    return isField ? "h" + name : name;
  }
}
