package network.wcn.devnet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A command or HTTP request with what a script can rely on in its answer, recorded in one line:
 * {@code CALL => STATUS MEMBER...}.
 *
 * @param status the exit status, or that of HTTP
 * @param members the paths of the JSON members, such as {@code entries[].field}
 */
record ReleasedCall(String call, int status, SortedSet<String> members) {
  private static final String ARROW = " => ";

  /** Other names are data, such as an address or a variable. */
  private static final Pattern MEMBER = Pattern.compile("[a-z]\\w*");

  static ReleasedCall parse(String line) {
    String[] parts = line.split(ARROW, 2);
    List<String> answer = List.of(parts[1].split(" ", -1));
    return new ReleasedCall(
        parts[0],
        Integer.parseInt(answer.getFirst()),
        new TreeSet<>(answer.subList(1, answer.size())));
  }

  /** Returns what a call has answered; a {@code body} that is no JSON has no members. */
  static ReleasedCall answered(String call, int status, String body) {
    SortedSet<String> members = new TreeSet<>();
    try {
      collect(new ObjectMapper().readTree(body), "", members);
    } catch (JsonProcessingException _) {
      members.clear();
    }
    return new ReleasedCall(call, status, members);
  }

  private static void collect(JsonNode node, String path, SortedSet<String> members) {
    if (node.isArray()) {
      node.forEach(element -> collect(element, path + "[]", members));
    }
    node.properties()
        .forEach(member -> {
          String name = MEMBER.matcher(member.getKey()).matches() ? member.getKey() : "*";
          String inner = path.isEmpty() ? name : path + "." + name;
          members.add(inner);
          collect(member.getValue(), inner, members);
        });
  }

  /** Returns whether a script that was written against this answer works with {@code today}. */
  boolean isKeptBy(ReleasedCall today) {
    return status == today.status && today.members.containsAll(members);
  }

  /** Returns whether the call changes nothing and may show more once the network has settled. */
  boolean isRepeatable() {
    return call.contains(" GET ") || call.contains("status") || call.contains("rewards");
  }

  @Override
  public String toString() {
    return (call + ARROW + status + " " + String.join(" ", members)).strip();
  }
}
