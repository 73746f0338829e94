package network.wcn.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The contenders side by side, in Markdown: operations a second under each load, and memory. */
record Table(List<Row> rows) {
  @Override
  public String toString() {
    List<String> lines = new ArrayList<>();
    lines.add(line("operations a second", Contender::toString));
    lines.add(line("---", _ -> "---:"));
    for (Load load : rows.stream().map(Row::load).distinct().sorted().toList()) {
      lines.add(line(load.toString(), contender -> speed(contender, load)));
    }
    lines.add(line("memory at the end, GB", contender -> memory(contender, Row::residentBytes)));
    lines.add(
        line("shared pages once, GB", contender -> memory(contender, Row::proportionalBytes)));
    return String.join("\n", lines);
  }

  private String line(String title, Function<Contender, String> cell) {
    int width = rows.stream().mapToInt(row -> row.rateText().length()).reduce(9, Math::max);
    return rows.stream()
        .map(Row::contender)
        .distinct()
        .map(cell.andThen((" %" + width + "s |")::formatted))
        .collect(Collectors.joining("", "| %-21s |".formatted(title), ""));
  }

  private String speed(Contender contender, Load load) {
    return rowsOf(contender).stream()
        .filter(row -> row.load() == load)
        .map(Row::rateText)
        .findFirst()
        .orElse("");
  }

  private String memory(Contender contender, ToLongFunction<Row> bytes) {
    return String.format(Locale.ROOT, "%.2f", bytes.applyAsLong(rowsOf(contender).getLast()) / 1e9);
  }

  private List<Row> rowsOf(Contender contender) {
    return rows.stream().filter(row -> row.contender() == contender).toList();
  }
}
