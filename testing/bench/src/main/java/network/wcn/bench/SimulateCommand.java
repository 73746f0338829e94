package network.wcn.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.devnet.ProjectDirectory;
import network.wcn.simulator.Plan;
import network.wcn.simulator.Plan.Schedule;
import network.wcn.simulator.Plan.Workload;
import network.wcn.simulator.Shrinker;
import network.wcn.simulator.bug.SeededBugs;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code wcn simulate}: finds bugs by simulating networks with faults. The seed determines
 * everything in a run, so each failure can be reproduced.
 *
 * <p>A failing seed prints the failure and the command that replays it. The first one also prints
 * its shrunk history. The last line is {@code N seeds, N failed, ratio R : 1}, where R is virtual
 * time divided by real time.
 */
@Command(
    name = "simulate",
    description =
        "Runs deterministic simulations of whole networks, with message loss, crashes,"
            + " partitions and migrations, and checks every response. For a single seed, prints each fault and command.",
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
              + " clock steps.")
  private boolean hasCombinedFaults;

  @Option(
      names = "--mixed",
      description =
          "Simulate operators that switch from the reference or replace it, with absences.")
  private boolean isMixed;

  @Option(
      names = "--keys",
      description = "Run generated Redis commands and operations of the Java client.")
  private boolean hasKeys;

  @Option(
      names = "--schedule",
      paramLabel = "NAME",
      description =
          "The faults: random, or the name of an option above such as outages (default: each seed"
              + " draws them).")
  private Optional<Schedule> schedule = Optional.empty();

  @Option(
      names = "--workload",
      paramLabel = "NAME",
      description =
          "What clients do: commands, plain or compare_and_set (default: each seed draws it).")
  private Optional<Workload> workload = Optional.empty();

  @Option(
      names = "--hazard",
      paramLabel = "NAME",
      description = "Add a hazard, such as one_way_partitions, to those that each seed draws.")
  private List<Hazard> hazards = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    if (seeds < 1) {
      throw new ParameterException(spec.commandLine(), "--seeds must be 1 or more, got " + seeds);
    }
    chooseByShortcuts();
    if (bugs) {
      Output output = Output.of(spec.commandLine());
      spec.options().stream()
          .map(OptionSpec::longestName)
          .filter(name -> !name.equals("--bugs"))
          .forEach(name -> output.warnUnused(name, "with --bugs"));
      String classPath = System.getProperty("java.class.path");
      return SeededBugs.printTable(System.out, ProjectDirectory.root(), classPath) == 0 ? 0 : 1;
    }
    long first = from != null ? from : ThreadLocalRandom.current().nextLong(MAX_NEW_SEEDS);
    return run(first, new PrintStream(System.out, true, StandardCharsets.UTF_8)) == 0 ? 0 : 1;
  }

  private void chooseByShortcuts() {
    Map<Schedule, Boolean> schedules =
        Map.of(
            Schedule.LIAR, hasLiar,
            Schedule.OUTAGES, hasOutages,
            Schedule.ABSENCES, hasAbsences,
            Schedule.CLOCKS, hasClockJumps,
            Schedule.COMBINED, hasCombinedFaults,
            Schedule.MIXED, isMixed);
    schedule =
        onlyOne(
            schedule,
            schedules,
            "--schedule, --liar, --outages, --absences, --clocks, --combined and --mixed");
    workload =
        onlyOne(
            workload,
            Map.of(Workload.COMMANDS, hasKeys, Workload.COMPARE_AND_SET, isCompareAndSet),
            "--workload, --keys and --conditional");
  }

  private <T> Optional<T> onlyOne(Optional<T> named, Map<T, Boolean> shortcuts, String options) {
    List<T> chosen =
        Stream.concat(named.stream(), shortcuts.keySet().stream().filter(shortcuts::get)).toList();
    if (chosen.size() > 1) {
      throw new ParameterException(spec.commandLine(), "pass only one of " + options);
    }
    return chosen.stream().findFirst();
  }

  private Plan planOf(long seed) {
    Plan drawn = Plan.draw(seed);
    Plan plan =
        drawn.with(schedule.orElse(drawn.schedule())).with(workload.orElse(drawn.workload()));
    for (Hazard hazard : hazards) {
      plan = plan.with(hazard);
    }
    return plan;
  }

  /** Runs the seeds from {@code first} on and returns how many failed. */
  private long run(long first, PrintStream out) {
    out.println("seeds " + first + " to " + (first + seeds - 1));
    Conditions.Log log =
        seeds == 1 ? new Conditions.Log(out::println, _ -> {}) : Conditions.Log.NONE;
    long started = System.nanoTime();
    long failed = 0;
    double virtualNanos = 0; // A double, because a long holds only 292 years of nanoseconds.
    long answered = 0;
    for (long done = 1; done <= seeds; done++) {
      Plan plan = planOf(first + done - 1);
      try {
        SimulationReport report = plan.run(log);
        virtualNanos += (double) report.virtualNanos();
        answered += report.answered();
      } catch (RuntimeException failure) {
        out.println("seed " + plan.seed() + " failed: " + failure.getMessage());
        out.println("  replay: ./wcn simulate " + plan.toOptions());
        if (failed++ == 0 && failure instanceof SimulationException) {
          printShrunk(plan, out);
        }
      }
      if (done % PROGRESS_EVERY == 0 && done < seeds) {
        out.println(done + " of " + seeds + " seeds, " + answered + " operations answered");
      }
    }
    long ratio = (long) (virtualNanos / (double) (System.nanoTime() - started));
    out.println(seeds + " seeds, " + failed + " failed, ratio " + ratio + " : 1");
    return failed;
  }

  private static void printShrunk(Plan plan, PrintStream out) {
    out.println("  shrinking, which can take minutes...");
    Shrinker.Failure smallest = Shrinker.shrink(plan).orElseThrow();
    out.printf(
        "  %d steps are enough, with the hazards %s:%n",
        smallest.steps().size(), smallest.plan().hazards());
    smallest.history().forEach(line -> out.println("    " + line));
    out.println("    " + smallest.cause().getMessage());
  }
}
