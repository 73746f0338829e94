package network.wcn.app.db.settings;

import java.nio.file.Path;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.db.wiring.engine.EngineChoice;

/** The storage engine, its directory, and how many bytes of the disk have to stay free. */
public record StorageSettings(EngineChoice engine, Path directory, long freeReserve) {
  public static StorageSettings from(Environment in) {
    return new StorageSettings(
        EngineChoice.from(in),
        in.required(
            "ROCKSDB_DIR",
            SettingType.PATH,
            "data directory, for any storage engine; created if missing, but its parent must exist"),
        in.optional(
            "STORAGE_FREE_RESERVE_BYTES",
            SettingType.bytes(0),
            "134217728",
            "free disk space below which writes are refused"));
  }
}
