package io.gramme.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The counts of the events of several histories. */
public final class Totals {

  private final Map<Enum<?>, Long> events = new HashMap<>();
  private final Map<Enum<?>, Long> histories = new HashMap<>();

  public void add(Verdict verdict) {
    verdict
        .counts()
        .forEach((event, count) -> {
          events.merge(event, count, Long::sum);
          histories.merge(event, 1L, Long::sum);
        });
  }

  public long of(Enum<?> event) {
    return events.getOrDefault(event, 0L);
  }

  /** Those of some events that no history contains. */
  public List<Enum<?>> missing(List<Enum<?>> expected) {
    return expected.stream().filter(event -> of(event) == 0).toList();
  }

  String table(List<Enum<?>> rows) {
    String row = "%-38s %12s %12s%n";
    StringBuilder table = new StringBuilder(row.formatted("event", "total", "histories"));
    for (Enum<?> event : rows)
      table.append(row.formatted(World.label(event), of(event), histories.getOrDefault(event, 0L)));
    return table.toString();
  }
}
