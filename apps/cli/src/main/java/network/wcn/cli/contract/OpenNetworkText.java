package network.wcn.cli.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.app.base.command.Printable;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.incentive.UtcTime;

/**
 * Formats the open network's section of {@code wcn status}.
 *
 * @param network the field {@code open_network} of a node's JSON status; a missing JSON node if the
 *     network is not open
 */
record OpenNetworkText(JsonNode network) {
  private static final int MAX_ENTRIES = 10;
  private static final int MAX_PARAGRAPH_LINES = 6;

  /**
   * Matches one wrapped line of up to 72 characters, broken at a space if possible. The terminal
   * would cut longer lines off.
   */
  private static final Pattern LINE = Pattern.compile("\\S.{0,71}(?=\\s|$)|\\S.{71}");

  boolean isOpen() {
    return network.isObject();
  }

  /** Returns the operator of the node that was asked, or an empty string. */
  String ownOperator() {
    return network.path("own_operator").asText();
  }

  /** Returns the operator's entry among the candidates, or a missing JSON node. */
  JsonNode candidate(String id) {
    return find("candidates", id).orElse(MissingNode.getInstance());
  }

  private Optional<JsonNode> find(String list, String id) {
    return network
        .path(list)
        .valueStream()
        .filter(each -> each.path("id").asText().equals(id))
        .findFirst();
  }

  /**
   * Describes an operator that the cluster does not list: its position among the candidates, if
   * any.
   */
  List<String> describeUnlisted(String id) {
    JsonNode candidate = candidate(id);
    if (candidate.isMissingNode()) {
      return List.of(
          (id.isEmpty() ? "This node's operator" : id) + " is neither a member nor a candidate.");
    }
    int position = network.path("candidates").valueStream().toList().indexOf(candidate) + 1;
    String title =
        "%s is candidate %d of %d"
            .formatted(name(candidate), position, network.path("candidates").size());
    return entry(title, "  ", candidate.path("stage").asText());
  }

  /** Returns what an operator should do to join or to stay. */
  List<String> advice(String id, boolean isListed) {
    Optional<JsonNode> listing = find("candidates", id).or(() -> find("leaving", id));
    if (listing.isEmpty()) {
      return isListed
          ? List.of()
          : List.of(
              "run wcn operator apply; if you already have, wait until the node reads the chain again");
    }
    if (!listing.get().has("exit")) {
      return List.of("keep all servers running: a candidate that fails its probation is rejected");
    }
    List<String> advice = new ArrayList<>();
    advice.add("the operator has to leave: " + listing.get().path("exit_reason").asText());
    if (listing.get().path("exit").asText().equals("stake")
        && !listing.get().path("being_removed").asBoolean()) {
      long graceEnd = listing.get().path("grace_end").asLong();
      String when =
          graceEnd > network.path("time").asLong() ? "by " + UtcTime.text(graceEnd) : "at once";
      advice.add("to stay, add weight " + when + ": wcn operator stake extend");
    }
    if (isListed) {
      advice.add("keep all servers running until a migration has moved the shards");
    }
    return advice;
  }

  /** Returns the summary of the open network, or an empty list if the network is not open. */
  List<String> lines() {
    if (!isOpen()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of(""));
    lines.add(
        "Open network of %d members (minimum %d); updated %d min ago"
            .formatted(
                network.path("members").asInt(),
                network.path("min_members").asInt(),
                network.path("age_seconds").asLong() / 60));
    String stepPrefix = network.path("step_is_due").asBoolean() ? "Due next: " : "No step is due: ";
    lines.addAll(paragraph("  ", stepPrefix + network.path("step").asText()));
    lines.addAll(
        section(
            "candidates", "Candidates, in order of admission:", each -> operator(each, "stage")));
    lines.addAll(
        section("leaving", "Members that have to leave:", each -> operator(each, "exit_reason")));
    lines.addAll(section("proposals", "Open proposals:", OpenNetworkText::proposal));
    if (network.path("candidates").isEmpty()) {
      lines.add("No candidates.");
    }
    if (network.path("proposals").isEmpty()) {
      lines.add("No open proposals.");
    }
    return lines;
  }

  private List<String> section(String name, String title, Function<JsonNode, List<String>> text) {
    JsonNode entries = network.path(name);
    if (entries.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of(title));
    entries.valueStream().limit(MAX_ENTRIES).map(text).forEach(lines::addAll);
    if (entries.size() > MAX_ENTRIES) {
      lines.add("  and " + (entries.size() - MAX_ENTRIES) + " more; --json lists all");
    }
    return lines;
  }

  private static String name(JsonNode operator) {
    return operator.path("name").asText("?") + " " + operator.path("id").asText();
  }

  private static List<String> operator(JsonNode operator, String stateField) {
    return entry("  " + name(operator), "    ", operator.path(stateField).asText());
  }

  private static List<String> proposal(JsonNode proposal) {
    List<String> lines = new ArrayList<>();
    lines.addAll(
        paragraph(
            "  ",
            new ProposalId(new BigInteger(proposal.path("id").asText(), 16))
                + ": "
                + proposal.path("stage").asText()));
    proposal.path("effects").forEach(effect -> lines.addAll(paragraph("    ", effect.asText())));
    lines.add("    Its proposer says:");
    lines.addAll(paragraph("    > ", proposal.path("description").asText()));
    return lines;
  }

  private static List<String> entry(String title, String indent, String text) {
    return Stream.concat(Stream.of(title), paragraph(indent, text).stream()).toList();
  }

  /**
   * Wraps untrusted text. Every line gets the prefix, so that no part can pass for our own output.
   */
  private static List<String> paragraph(String prefix, String text) {
    List<String> lines = new ArrayList<>();
    Matcher line = LINE.matcher(Printable.line(text));
    while (line.find()) {
      if (lines.size() == MAX_PARAGRAPH_LINES) {
        lines.add(prefix + "...; --json has all of it");
        break;
      }
      lines.add(prefix + line.group().stripTrailing());
    }
    return lines;
  }
}
