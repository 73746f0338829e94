package network.wcn.tck.example;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.storage.StoreEngineSuite;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the kit's test with a second process as an integrator does: without our JVM options. */
@Timeout(120)
class PlainJvmTest {
  @ParameterizedTest
  @ValueSource(strings = {"-XX:TieredStopAtLevel=1", "--illegal-native-access=deny"})
  void aPureJavaEngineNeedsNoNativeAccess(String onlyOption, @TempDir Path directory)
      throws Exception {
    ChildProcess.run(
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            onlyOption,
            "-cp",
            System.getProperty("java.class.path"),
            PlainJvmTest.class.getName(),
            directory.toString()));
  }

  /** Runs one test of the suite, whose members are package-private. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    StoreEngineSuite suite = new JournalEngineTest();
    Field directory = StoreEngineSuite.class.getDeclaredField("directory");
    directory.setAccessible(true);
    directory.set(suite, Path.of(arguments[0]));
    Method test = StoreEngineSuite.class.getDeclaredMethod("aSecondProcessIsRefused");
    test.setAccessible(true);
    test.invoke(suite);
  }
}
