package network.wcn.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.devnet.ProjectDirectory;
import network.wcn.simulator.AbsenceSimulation;
import network.wcn.simulator.ClockSimulation;
import network.wcn.simulator.CombinedSimulation;
import network.wcn.simulator.CompareAndSetSimulation;
import network.wcn.simulator.KeySimulation;
import network.wcn.simulator.MixedSimulation;
import network.wcn.simulator.OutageSimulation;
import network.wcn.simulator.Simulation;
import network.wcn.simulator.VerifiedSimulation;
import network.wcn.simulator.bug.SeededBugs;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code wcn simulate}: finds bugs by simulating networks with faults. The seed determines
 * everything in a run, so each failure can be reproduced.
 *
 * <p>A failing seed prints the failure and the command that replays it. The last line is {@code N
 * seeds, N failed, ratio R : 1}, where R is virtual time divided by real time.
 */
@Command(
    name = "simulate",
    description =
        "Runs deterministic simulations of whole networks, with message loss, crashes,"
            + " partitions and migrations, and checks every response.",
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Exit status: 0 all guarantees held, 1 a seed failed or an injected bug went"
          + " undetected, 2 usage error."
    })
public final class SimulateCommand implements Callable<Integer>, TopLevelCommand {
  private static final long MAX_NEW_SEEDS = 1_000_000_000_000L;
  private static final int PROGRESS_EVERY = 100;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "100",
      description = "How many seeds to run (default ${DEFAULT-VALUE}).")
  private long seeds;

  @Option(
      names = "--from",
      paramLabel = "S",
      description = "The first seed (default: new ones each time).")
  private @Nullable Long from;

  @Option(
      names = "--bugs",
      description =
          "Inject known bugs one at a time, and print the seed that detects each. Requires"
              + " the project's sources.")
  private boolean bugs;

  @Option(
      names = "--liar",
      description = "Simulate a verified namespace with one Byzantine operator.")
  private boolean hasLiar;

  @Option(
      names = "--outages",
      description = "Simulate full outages, after which disks may be intact, empty or outdated.")
  private boolean hasOutages;

  @Option(
      names = "--absences",
      description = "Simulate replicas that are away for months, and a lost disk when they return.")
  private boolean hasAbsences;

  @Option(
      names = "--conditional",
      description = "Simulate concurrent compare-and-set operations and key listings.")
  private boolean isCompareAndSet;

  @Option(
      names = "--clocks",
      description = "Simulate clocks that all jump ahead and are then corrected.")
  private boolean hasClockJumps;

  @Option(
      names = "--combined",
      description =
          "Simulate weeks of overlapping faults: absences, full and lost disks, migrations and"
              + " clock steps. For a single seed, prints each fault and operation.")
  private boolean hasCombinedFaults;

  @Option(
      names = "--mixed",
      description =
          "Simulate operators that switch from the reference or replace it, with absences. For a"
              + " single seed, prints each fault and operation.")
  private boolean isMixed;

  @Option(
      names = "--keys",
      description = "Simulate concurrent atomic updates, deletes and TTL changes of whole maps.")
  private boolean hasKeys;

  @Override
  public Integer call() throws IOException {
    if (seeds < 1) {
      throw new ParameterException(spec.commandLine(), "--seeds must be 1 or more, got " + seeds);
    }
    if (Collections.frequency(
            List.of(
                hasLiar,
                hasOutages,
                hasAbsences,
                isCompareAndSet,
                hasClockJumps,
                hasCombinedFaults,
                isMixed,
                hasKeys),
            true)
        > 1) {
      throw new ParameterException(
          spec.commandLine(),
          "pass either --liar or --outages or --conditional or --absences or --clocks or --combined or --mixed or --keys");
    }
    if (bugs) {
      Output output = Output.of(spec.commandLine());
      output.warnUnused("--seeds", "with --bugs");
      output.warnUnused("--from", "with --bugs");
      output.warnUnused("--liar", "with --bugs");
      output.warnUnused("--absences", "with --bugs");
      output.warnUnused("--outages", "with --bugs");
      output.warnUnused("--conditional", "with --bugs");
      output.warnUnused("--clocks", "with --bugs");
      output.warnUnused("--combined", "with --bugs");
      output.warnUnused("--mixed", "with --bugs");
      output.warnUnused("--keys", "with --bugs");
      String classPath = System.getProperty("java.class.path");
      return SeededBugs.printTable(System.out, ProjectDirectory.root(), classPath) == 0 ? 0 : 1;
    }
    long first = from != null ? from : ThreadLocalRandom.current().nextLong(MAX_NEW_SEEDS);
    return run(first, new PrintStream(System.out, true, StandardCharsets.UTF_8)) == 0 ? 0 : 1;
  }

  private SimulationReport simulate(long seed, PrintStream out) {
    if (hasCombinedFaults) {
      return seeds == 1
          ? CombinedSimulation.trace(seed, CombinedSimulation.SETTINGS, out::println)
          : CombinedSimulation.run(seed, CombinedSimulation.SETTINGS);
    }
    if (isMixed) {
      return seeds == 1
          ? MixedSimulation.trace(seed, MixedSimulation.SETTINGS, out::println)
          : MixedSimulation.run(seed, MixedSimulation.SETTINGS);
    }
    if (hasKeys) {
      return KeySimulation.run(seed, SimulationSettings.DEFAULT);
    }
    if (isCompareAndSet) {
      return CompareAndSetSimulation.run(seed, SimulationSettings.DEFAULT);
    }
    if (hasAbsences) {
      return AbsenceSimulation.run(seed, AbsenceSimulation.SETTINGS);
    }
    if (hasClockJumps) {
      return ClockSimulation.run(seed, ClockSimulation.SETTINGS);
    }
    if (hasOutages) {
      return OutageSimulation.run(seed, OutageSimulation.SETTINGS);
    }
    return hasLiar
        ? VerifiedSimulation.run(seed, VerifiedSimulation.SETTINGS)
        : Simulation.run(seed, SimulationSettings.DEFAULT);
  }

  /** Runs the seeds from {@code first} on and returns how many failed. */
  private long run(long first, PrintStream out) {
    out.println("seeds " + first + " to " + (first + seeds - 1));
    long started = System.nanoTime();
    long failed = 0;
    double virtualNanos = 0; // A double, because a long holds only 292 years of nanoseconds.
    long answered = 0;
    for (long done = 1; done <= seeds; done++) {
      long seed = first + done - 1;
      try {
        SimulationReport report = simulate(seed, out);
        virtualNanos += (double) report.virtualNanos();
        answered += report.answered();
      } catch (RuntimeException failure) {
        failed++;
        out.println("seed " + seed + " failed: " + failure.getMessage());
        out.println(
            "  replay: ./wcn simulate --seeds 1 --from "
                + seed
                + (isCompareAndSet ? " --conditional" : "")
                + (hasAbsences ? " --absences" : "")
                + (hasClockJumps ? " --clocks" : "")
                + (hasCombinedFaults ? " --combined" : "")
                + (isMixed ? " --mixed" : "")
                + (hasKeys ? " --keys" : "")
                + (hasLiar ? " --liar" : "")
                + (hasOutages ? " --outages" : ""));
      }
      if (done % PROGRESS_EVERY == 0 && done < seeds) {
        out.println(done + " of " + seeds + " seeds, " + answered + " operations answered");
      }
    }
    long ratio = (long) (virtualNanos / (double) (System.nanoTime() - started));
    out.println(seeds + " seeds, " + failed + " failed, ratio " + ratio + " : 1");
    return failed;
  }
}
