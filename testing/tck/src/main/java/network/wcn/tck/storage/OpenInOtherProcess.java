package network.wcn.tck.storage;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.storage.StoreException;
import network.wcn.tck.process.ChildProcess;

/** Tries to open a database in another process, to test that it is locked. */
final class OpenInOtherProcess {
  private OpenInOtherProcess() {}

  /** Returns {@code OPENED}, the kind of the fault, or whatever else the process said. */
  static String run(Class<? extends StoreEngineSuite> suite, Path place)
      throws IOException, InterruptedException {
    try (ChildProcess process =
        ChildProcess.start(OpenInOtherProcess.class, suite.getName(), place.toString())) {
      int _ = process.awaitExit();
      return String.join("\n", process.lines()).strip();
    }
  }

  /** Opens {@code arguments[1]} with the engine of the suite {@code arguments[0]}. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    Constructor<?> suite = Class.forName(arguments[0]).getDeclaredConstructor();
    suite.setAccessible(true);
    StoreEngineSuite made = (StoreEngineSuite) suite.newInstance();
    try (CopyableStore _ = made.engine().open(Path.of(arguments[1]))) {
      System.out.println("OPENED");
    } catch (StoreException fault) {
      System.out.println(fault.kind());
    }
  }
}
