package io.gramme.simulation;

import java.util.Map;
import java.util.Optional;

/**
 * The result of a history.
 *
 * @param counts how often each {@link Event}, and each event of a kind of key, has happened
 * @param traceHash differs between two runs whose events have happened at other times
 * @param trace empty unless it was requested
 */
public record Verdict(
    Optional<String> violation,
    Map<Enum<?>, Long> counts,
    long traceHash,
    long events,
    long virtualMillis,
    String trace) {

  public long count(Enum<?> event) {
    return counts.getOrDefault(event, 0L);
  }
}
