package network.wcn.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.ProgressLine;
import network.wcn.bench.load.Callers;
import network.wcn.bench.load.LoadClient;
import network.wcn.bench.load.LoadSettings;
import network.wcn.bench.load.LoadStatistics;
import network.wcn.bench.load.OperationKind;
import network.wcn.domain.identity.Namespace;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * Command-line options of benchmarks: how many callers there are, and what they do for how long.
 */
public final class LoadOptions extends Output {
  private static final int MAX_TIMEOUT_SECONDS = 3_600;

  @Option(
      names = {"-c", "--callers"},
      split = ",",
      defaultValue = "1,16,100,400",
      description =
          "Number of concurrent callers; prints one row per value (default ${DEFAULT-VALUE}).")
  private List<Integer> callers = List.of();

  @Option(
      names = "--operation",
      split = ",",
      paramLabel = "NAME",
      converter = OperationName.class,
      description =
          "Run only this operation; prints one row per value (default: a mix of all twelve).")
  private List<OperationKind> operations = List.of();

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "How long to measure each row (default ${DEFAULT-VALUE}).")
  private double duration;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description =
          "Timeout after which a call is retried on another node (default"
              + " ${DEFAULT-VALUE}). The reference implementation's client uses 2.")
  private double timeout;

  @Option(
      names = "--reads",
      paramLabel = "PERCENT",
      defaultValue = "80",
      description = "Share of reads in the mix (default ${DEFAULT-VALUE}).")
  private int reads;

  @Option(
      names = "--maps",
      paramLabel = "PERCENT",
      defaultValue = "50",
      description = "Share of map operations in the mix (default ${DEFAULT-VALUE}).")
  private int maps;

  @Option(
      names = "--value-size",
      paramLabel = "BYTES",
      defaultValue = "1024",
      description = "Size of every value (default ${DEFAULT-VALUE}).")
  private int valueBytes;

  @Option(
      names = "--keys",
      defaultValue = "25",
      description = "Single records of each caller (default ${DEFAULT-VALUE}).")
  private int records;

  @Option(
      names = "--fields",
      defaultValue = "100",
      description = "Fields of each caller's map (default ${DEFAULT-VALUE}).")
  private int fields;

  @Option(
      names = "--scan-count",
      paramLabel = "FIELDS",
      defaultValue = "100",
      description = "Fields on a page of hscan (default ${DEFAULT-VALUE}).")
  private int pageFields;

  @Option(
      names = "--verify",
      description = "Compare every value, count and page with what its caller wrote.")
  private boolean verify;

  @Option(names = "--seed", description = "Random seed (default: the time).")
  private @Nullable Long seed;

  /** Reads the name of an operation, with a dash or an underscore. */
  static final class OperationName implements ITypeConverter<OperationKind> {
    @Override
    public OperationKind convert(String name) {
      return Stream.of(OperationKind.values())
          .filter(kind -> kind.toString().equalsIgnoreCase(name.replace('-', '_')))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException(
                  "expected one of " + List.of(OperationKind.values()) + ", got " + name));
    }
  }

  List<Integer> callerCounts() {
    return callers;
  }

  /**
   * Creates enough callers for the largest value of {@code --callers}.
   *
   * @param isChecked whether {@code --verify} applies to these callers
   */
  public Callers callers(Namespace namespace, boolean isChecked) {
    LoadSettings settings = settings(isChecked);
    return new Callers(Collections.max(callers), namespace, settings);
  }

  LoadSettings settings(boolean isChecked) {
    if (callers.stream().anyMatch(count -> count < 1) || duration <= 0) {
      throw wrongUsage("--callers and --duration must be more than 0");
    }
    if (!(timeout > 0 && timeout <= MAX_TIMEOUT_SECONDS)) {
      throw wrongUsage("--timeout must be more than 0 and at most " + MAX_TIMEOUT_SECONDS);
    }
    if (!operations.isEmpty()) {
      warnUnused("--reads", "with --operation");
      warnUnused("--maps", "with --operation");
    }
    requireRange("--reads", reads, 0, 100);
    requireRange("--maps", maps, 0, 100);
    requireRange("--value-size", valueBytes, LoadSettings.MIN_VALUE_BYTES, 1 << 20);
    requireRange("--keys", records, 1, 1_000_000);
    requireRange("--fields", fields, 1, 1_000_000);
    requireRange("--scan-count", pageFields, 1, 10_000);
    return new LoadSettings(
        records,
        fields,
        pageFields,
        valueBytes,
        reads,
        maps,
        verify && isChecked,
        seed == null ? System.currentTimeMillis() : seed);
  }

  public int valueBytes() {
    return valueBytes;
  }

  /** Preloads the records that the benchmark will access. */
  public void fill(Callers target, LoadClient links) throws InterruptedException {
    links
        .unreachable()
        .forEach(server -> printText("cannot connect to " + server + ": calls go to the others"));
    boolean isMix = operations.isEmpty();
    boolean withRecords =
        isMix ? maps < 100 : operations.stream().anyMatch(kind -> !kind.isMapOperation());
    boolean withMap =
        isMix ? maps > 0 : operations.stream().anyMatch(OperationKind::isMapOperation);
    long totalRecords =
        (long) Collections.max(callers) * ((withRecords ? records : 0) + (withMap ? fields : 0));
    LoadStatistics filled = new LoadStatistics();
    try (ProgressLine.Ticking _ =
        progress()
            .ticking(seconds ->
                "storing records: %d of %d, %d s"
                    .formatted(filled.servedCount(), totalRecords, seconds))) {
      target.fill(links, filled, withRecords, withMap);
    }
    if (!filled.errors().isEmpty()) {
      throw new CommandException("could not preload the records: " + filled.errors());
    }
    printText("stored " + filled.servedCount() + " records");
  }

  /**
   * Measures every row. Several targets take turns, so that all run under similar conditions.
   *
   * @return the exit status
   */
  public int measure(List<LoadTarget> targets) throws InterruptedException {
    List<LoadRow> rows = measureRows(targets);
    if (isJson()) {
      answer(new JsonObject().put("rows", rows.stream().map(LoadRow::json).toList()));
    }
    long wrong = rows.stream().mapToLong(row -> row.statistics().wrongCount()).sum();
    if (verify) {
      printText("wrong answers: " + wrong);
    }
    return wrong == 0 ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  List<LoadRow> measureRows(List<LoadTarget> targets) throws InterruptedException {
    List<LoadRow> rows = new ArrayList<>();
    List<Optional<OperationKind>> kinds =
        operations.isEmpty()
            ? List.of(Optional.empty())
            : operations.stream().map(Optional::of).toList();
    printText(LoadRow.HEADER);
    for (Optional<OperationKind> kind : kinds) {
      for (int count : callers) {
        for (LoadTarget target : targets) {
          rows.add(measure(target, count, kind));
          printText(rows.getLast().text());
        }
      }
    }
    return rows;
  }

  private LoadRow measure(LoadTarget target, int count, Optional<OperationKind> kind)
      throws InterruptedException {
    try (ProgressLine.Ticking _ =
        progress()
            .ticking(seconds -> "measuring with %d callers, %d s".formatted(count, seconds))) {
      return target.withCallTimeout(seconds(timeout)).measure(count, kind, seconds(duration));
    }
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1_000));
  }
}
