package network.wcn.app.db.wiring.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.memory.StorageCores;
import org.junit.jupiter.api.Test;

class RocksVariablesTest {
  private static RocksSettings with(Map<String, String> variables) {
    Environment in = new Environment(variables);
    return in.finish(RocksVariables.read(in));
  }

  @Test
  void theDefaultsAreTheReferencesButForTheMemoryOfSmallMachines() {
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    RocksSettings expected =
        RocksSettings.of(
            StorageCores.count(),
            Math.min(4L << 30, memory / 4),
            Math.clamp(memory / 32, 1L << 20, 128L << 20));

    assertEquals(expected, with(Map.of()));
  }

  @Test
  void memoryIsWhatTheVariablesSay() {
    RocksSettings settings =
        with(
            Map.of("ROCKSDB_BLOCK_CACHE_SIZE", "50000000", "ROCKSDB_WRITE_BUFFER_SIZE", "2000000"));

    assertEquals(50_000_000, settings.blockCacheBytes());
    assertEquals(2_000_000, settings.writeBufferBytes());
  }

  @Test
  void theRowCacheOfTheReferenceIsAcceptedAndNotUsed() {
    assertEquals(with(Map.of()), with(Map.of("ROCKSDB_ROW_CACHE_SIZE", "1073741824")));
  }
}
