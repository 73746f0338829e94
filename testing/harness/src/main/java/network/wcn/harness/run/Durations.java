package network.wcn.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How long the test classes of a tier took in a recorded run. Only the order of JVMs depends on it,
 * so an outdated record makes a run slower, but never wrong.
 */
record Durations(SortedMap<String, Integer> secondsByClass) {
  /** Faster classes are not recorded. */
  private static final int MIN_SECONDS = 3;

  private static final double UNRECORDED_SECONDS = 0.2;

  static Durations of(Results results) {
    Map<String, Double> sums = new TreeMap<>();
    results.all().forEach(result -> sums.merge(result.testClass(), result.seconds(), Double::sum));
    SortedMap<String, Integer> rounded = new TreeMap<>();
    sums.forEach((name, seconds) -> rounded.put(name, (int) Math.round(seconds)));
    rounded.values().removeIf(seconds -> seconds < MIN_SECONDS);
    return new Durations(rounded);
  }

  /** Reads lines with a class and its seconds, from a file that need not exist. */
  static Durations read(Path file) throws IOException {
    SortedMap<String, Integer> seconds = new TreeMap<>();
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      String[] words = line.split(" ", -1);
      seconds.put(words[0], Integer.parseInt(words[1]));
    }
    return new Durations(seconds);
  }

  void write(Path file) throws IOException {
    Files.write(
        file,
        secondsByClass.entrySet().stream()
            .map(each -> each.getKey() + " " + each.getValue())
            .toList());
  }

  double secondsOf(List<String> classes) {
    return classes.stream().mapToDouble(this::secondsOf).sum();
  }

  private double secondsOf(String testClass) {
    Integer recorded = secondsByClass.get(testClass);
    return recorded == null ? UNRECORDED_SECONDS : recorded;
  }

  /** Divides classes into {@code count} sorted groups that take about equally long. */
  List<List<String>> divide(List<String> classes, int count) {
    List<List<String>> groups = new ArrayList<>();
    for (String next :
        classes.stream()
            .sorted(Comparator.<String>comparingDouble(this::secondsOf).reversed())
            .toList()) {
      if (groups.size() < count) {
        groups.add(new ArrayList<>(List.of(next)));
      } else {
        groups.stream().min(Comparator.comparingDouble(this::secondsOf)).orElseThrow().add(next);
      }
    }
    return groups.stream().map(group -> group.stream().sorted().toList()).toList();
  }
}
