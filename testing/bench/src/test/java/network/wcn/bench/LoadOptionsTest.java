package network.wcn.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import network.wcn.app.base.command.CommandShell;
import network.wcn.bench.load.LoadSettings;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class LoadOptionsTest {
  @Mixin private LoadOptions load = new LoadOptions();

  private final StringWriter warnings = new StringWriter();

  private LoadSettings settings(String options) {
    var _ =
        CommandShell.of(this)
            .setErr(new PrintWriter(warnings, true))
            .parseArgs((options + " --seed 1").split(" ", -1));
    load.applyDeprecated();
    return load.settings(true);
  }

  @Test
  void optionsOfAnEarlierReleaseMeanWhatTheyMeant() {
    LoadSettings old =
        settings(
            "--concurrency 50 --keys 1000 --maps 20 --map-share 80 --fill 5 --no-raw --operation get-exp");

    assertEquals(List.of(50), load.callerCounts());
    assertEquals(new LoadSettings(20, 100, 100, 1_024, 80, 80, false, 1), old);
    for (String option : List.of("--concurrency", "--map-share", "--fill", "--no-raw", "--maps")) {
      assertTrue(warnings.toString().contains(option), option);
    }
  }

  @Test
  void anOptionAndItsAliasExcludeEachOther() {
    assertThrows(ParameterException.class, () -> settings("--concurrency 5 --callers 6"));
  }
}
