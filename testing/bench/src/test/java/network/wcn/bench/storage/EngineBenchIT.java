package network.wcn.bench.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Collection;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Measures how fast our storage engines are, beside plain RocksDB.
 *
 * <p>Takes some minutes. {@code -Dwcn.jmh="-p engine=lmdb -t 4"} hands options to JMH.
 */
class EngineBenchIT {
  @Test
  void enginesAreMeasuredBesidePlainRocksDb() throws Exception {
    String options = System.getProperty("wcn.jmh", "");
    Collection<RunResult> results =
        new Runner(
                new OptionsBuilder()
                    .parent(
                        new CommandLineOptions(
                            options.isEmpty() ? new String[0] : options.split(" ", -1)))
                    .include(EngineBenchmark.class.getName())
                    .shouldFailOnError(true)
                    .build())
            .run();
    assertFalse(results.isEmpty());
  }
}
