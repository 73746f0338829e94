package network.wcn.tck.example;

import java.nio.file.Path;
import network.wcn.harness.Extended;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.time.WallClock;
import network.wcn.tck.storage.CrashSuite;
import network.wcn.tck.storage.ExportSuite;
import network.wcn.tck.storage.LifecycleSuite;
import network.wcn.tck.storage.MapSuite;
import network.wcn.tck.storage.MergeSuite;
import network.wcn.tck.storage.ModelSuite;
import network.wcn.tck.storage.StoreFactory;
import org.junit.jupiter.api.Nested;

/** Runs the tests that every storage engine must pass, for the example engine. */
@Extended
final class JournalStoreIT {
  private static final StoreFactory JOURNAL = new Factory();

  private static final class Factory implements StoreFactory {
    @Override
    public RecordStore open(Path directory, WallClock clock) {
      return JournalStore.open(directory, clock);
    }
  }

  @Nested
  class Merging extends MergeSuite {
    Merging() {
      super(JOURNAL);
    }
  }

  @Nested
  class Maps extends MapSuite {
    Maps() {
      super(JOURNAL);
    }
  }

  @Nested
  class Exports extends ExportSuite {
    Exports() {
      super(JOURNAL);
    }
  }

  @Nested
  class Life extends LifecycleSuite {
    Life() {
      super(JOURNAL);
    }
  }

  @Nested
  class Model extends ModelSuite {
    Model() {
      super(JOURNAL);
    }
  }

  @Nested
  class Crashes extends CrashSuite {
    Crashes() {
      super(Factory.class);
    }
  }
}
