package network.wcn.app.node.service.usage;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.input.ByteSize;

/** Prints a node's {@link #PATH} page for the usage commands. */
public final class UsageTable {
  public static final String PATH = "/status/usage";

  private static final List<String> HEADER =
      List.of(
          "NAMESPACE",
          "RECORDS",
          "SIZE",
          "QUOTA",
          "READS",
          "WRITES",
          "REJECTED",
          "REQUESTS/S",
          "LIMIT");

  private UsageTable() {}

  public static boolean isPage(JsonNode page) {
    return page.path("namespaces").isArray();
  }

  /** Prints a page, as a table or as JSON. */
  public static void show(JsonNode page, Output output) {
    List<List<String>> rows = new ArrayList<>(List.of(HEADER));
    page.path("namespaces").forEach(row -> rows.add(cells(row)));
    List<String> lines = new ArrayList<>(aligned(rows));
    lines.add("");
    lines.add(
        page.path("counted_shard_replicas").asLong() == 0
            ? "No database has finished counting its records yet, so sizes are missing."
            : "Sizes count each record once, and come from scans that began up to %d s ago."
                .formatted(page.path("scan_age_seconds").asLong()));
    lines.add("Operations are counted since each node's start.");
    int silentNodes = page.path("nodes").asInt() - page.path("reporting_nodes").asInt();
    if (silentNodes > 0) {
      lines.add(
          "%d of %d nodes did not report  (down, or running the reference). Their operations are missing, and sizes are extrapolated."
              .formatted(silentNodes, page.path("nodes").asInt()));
    }
    output.answer(String.join("\n", lines), page);
  }

  private static List<String> cells(JsonNode row) {
    String names =
        row.path("clients").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
    return List.of(
        names.isEmpty() ? row.path("namespace").asText() : names,
        row.path("records").asText(),
        ByteSize.format(row.path("bytes").asLong()),
        row.has("max_bytes") ? ByteSize.format(row.path("max_bytes").asLong()) : "-",
        row.path("reads").asText(),
        row.path("writes").asText(),
        row.path("rejected").asText(),
        row.path("requests_per_second").asText(),
        row.path("max_operations_per_second").asText("-"));
  }

  private static List<String> aligned(List<List<String>> rows) {
    String format =
        IntStream.range(0, HEADER.size())
            .mapToObj(column ->
                (column == 0 ? "%-" : "%")
                    + rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow()
                    + "s")
            .collect(Collectors.joining("  "));
    return rows.stream().map(row -> format.formatted(row.toArray())).toList();
  }
}
