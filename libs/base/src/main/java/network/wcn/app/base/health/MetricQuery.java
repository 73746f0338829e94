package network.wcn.app.base.health;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.DoubleBinaryOperator;
import network.wcn.app.base.metrics.PrometheusText;

/**
 * An expression over the current metrics of one server, which can be both evaluated here and
 * written as PromQL. As there, a comparison keeps the series for which it holds, and two series are
 * combined if their labels are equal.
 *
 * <p>The text gets no parentheses, so combine queries in the order of PromQL's precedence.
 */
record MetricQuery(String promQl, Evaluation evaluation) {
  /** In place of labels, marks a number that combines with every series. */
  private static final String SCALAR = "scalar";

  /** Returns values by the text of their labels. */
  @FunctionalInterface
  interface Evaluation {
    Map<String, Double> on(PrometheusText metrics, Instant now);
  }

  static MetricQuery metric(String name) {
    return new MetricQuery(name, (metrics, _) -> metrics.series(name));
  }

  /**
   * A Unix time that is 0 until something has first happened. That is skipped here; an alert gives
   * a new server time with its {@code for} clause instead.
   */
  static MetricQuery timestamp(String name) {
    return new MetricQuery(name, metric(name).above(0).evaluation);
  }

  static MetricQuery number(double value) {
    return new MetricQuery(
        BigDecimal.valueOf(value).stripTrailingZeros().toPlainString(),
        (_, _) -> Map.of(SCALAR, value));
  }

  static MetricQuery time() {
    return new MetricQuery("time()", (_, now) -> Map.of(SCALAR, (double) now.getEpochSecond()));
  }

  /** The highest value of a metric, whichever server reports it. */
  static MetricQuery highest(String name) {
    return new MetricQuery(
        "scalar(max(" + name + "))",
        (metrics, _) ->
            Map.of(
                SCALAR,
                metrics.series(name).values().stream().reduce(Math::max).orElse(Double.NaN)));
  }

  MetricQuery minus(MetricQuery other) {
    return combine("-", other, (left, right) -> left - right);
  }

  MetricQuery times(double factor) {
    return combine("*", number(factor), (left, right) -> left * right);
  }

  MetricQuery dividedBy(MetricQuery other) {
    return combine("/", other, (left, right) -> left / right);
  }

  MetricQuery abs() {
    return new MetricQuery(
        "abs(" + promQl + ")", combine("", number(0), (value, _) -> Math.abs(value)).evaluation);
  }

  MetricQuery is(double value) {
    return keep("==", number(value), (left, right) -> Double.compare(left, right) == 0);
  }

  MetricQuery above(double limit) {
    return above(number(limit));
  }

  MetricQuery above(MetricQuery limit) {
    return keep(">", limit, (left, right) -> left > right);
  }

  MetricQuery below(double limit) {
    return below(number(limit));
  }

  MetricQuery below(MetricQuery limit) {
    return keep("<", limit, (left, right) -> left < right);
  }

  MetricQuery and(MetricQuery other) {
    return keep("and", other, (_, _) -> true);
  }

  MetricQuery or(MetricQuery other) {
    return new MetricQuery(
        promQl + " or " + other.promQl,
        (metrics, now) -> {
          Map<String, Double> both = new TreeMap<>(other.evaluation.on(metrics, now));
          both.putAll(evaluation.on(metrics, now));
          return both;
        });
  }

  /** Puts the text into {@code format}, for PromQL that changes only an alert's labels or value. */
  MetricQuery presentedAs(String format) {
    return new MetricQuery(format.formatted(promQl), evaluation);
  }

  private MetricQuery keep(String operator, MetricQuery other, BiPredicate<Double, Double> holds) {
    return combine(operator, other, (left, right) -> holds.test(left, right) ? left : Double.NaN);
  }

  /** Applies {@code function} to each pair of series, and drops the results that are NaN. */
  private MetricQuery combine(String operator, MetricQuery other, DoubleBinaryOperator function) {
    return new MetricQuery(
        promQl + " " + operator + " " + other.promQl,
        (metrics, now) -> {
          Map<String, Double> left = evaluation.on(metrics, now);
          Map<String, Double> right = other.evaluation.on(metrics, now);
          Map<String, Double> result = new TreeMap<>();
          for (String labels : (left.containsKey(SCALAR) ? right : left).keySet()) {
            Double first = left.get(left.containsKey(SCALAR) ? SCALAR : labels);
            Double second = right.get(right.containsKey(SCALAR) ? SCALAR : labels);
            if (first != null && second != null) {
              result.put(labels, function.applyAsDouble(first, second));
            }
          }
          result.values().removeIf(value -> value.isNaN());
          return result;
        });
  }
}
