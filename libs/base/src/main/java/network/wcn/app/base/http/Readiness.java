package network.wcn.app.base.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Tells monitoring whether a server is ready, and if not, why. Safe for use by many threads. */
public final class Readiness {
  @GuardedBy("this")
  private final Set<Unready> reasons = EnumSet.of(Unready.STARTING);

  @GuardedBy("this")
  private final Map<String, String> notes = new TreeMap<>();

  @GuardedBy("this")
  private final List<Readiness> parts = new ArrayList<>();

  @GuardedBy("this")
  private final Map<Unready, BooleanSupplier> conditions = new EnumMap<>(Unready.class);

  @GuardedBy("this")
  private final Map<Unready, Long> occurrences = new EnumMap<>(Unready.class);

  /** Adds the reasons and notes of {@code part}, including future ones, to those of this object. */
  public synchronized void include(Readiness part) {
    parts.add(part);
  }

  /** Reports {@code reason} whenever {@code condition} is true. The condition must not block. */
  public synchronized void setWhile(Unready reason, BooleanSupplier condition) {
    conditions.put(reason, condition);
  }

  /**
   * Sets or removes a field of the reply that reports something unusual without affecting
   * readiness.
   */
  public synchronized void note(String name, Optional<String> value) {
    if (value.isPresent()) {
      notes.put(name, value.get());
    } else {
      notes.remove(name);
    }
  }

  /** Returns the fields that {@link #note} has set. */
  public synchronized Map<String, String> notes() {
    Map<String, String> all = new TreeMap<>(notes);
    parts.forEach(part -> all.putAll(part.notes()));
    return all;
  }

  /** Sets whether {@code reason} holds; a new server is {@link Unready#STARTING}. */
  public synchronized void set(Unready reason, boolean holds) {
    if (!holds) {
      reasons.remove(reason);
    } else if (reasons.add(reason)) {
      occurrences.merge(reason, 1L, Long::sum);
    }
  }

  /**
   * Returns how often {@link #set} has added {@code reason}, so that a caller that polls can notice
   * a brief one.
   */
  public synchronized long occurrencesOf(Unready reason) {
    return occurrences.getOrDefault(reason, 0L);
  }

  /** Returns why the server cannot serve; nothing when it can. */
  public synchronized List<Unready> reasons() {
    Set<Unready> all = EnumSet.noneOf(Unready.class);
    all.addAll(reasons);
    conditions.forEach((reason, condition) -> {
      if (condition.getAsBoolean()) {
        all.add(reason);
      }
    });
    parts.forEach(part -> all.addAll(part.reasons()));
    return List.copyOf(all);
  }

  /** Returns the answer to {@code /health/ready}. */
  public HttpReply reply() {
    List<Unready> currentReasons = reasons();
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("ready", currentReasons.isEmpty());
    ArrayNode texts = body.putArray("reasons");
    currentReasons.forEach(reason -> texts.add(reason.text()));
    notes().forEach(body::put);
    return HttpReply.json(currentReasons.isEmpty() ? 200 : 503, body.toString());
  }
}
