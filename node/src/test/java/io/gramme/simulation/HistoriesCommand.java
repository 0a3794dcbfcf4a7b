package io.gramme.simulation;

import io.gramme.simulation.values.ValueEvent;
import java.util.Locale;
import java.util.function.BiConsumer;

/**
 * Runs histories, prints their violations and counts their events.
 *
 * @param first the first seed
 * @param count the number of histories
 * @param fault the name of a planted fault, or "none"
 * @param stops whether the first violation ends the run
 * @param printsTrace whether it prints the events of all histories
 */
record HistoriesCommand(long first, long count, String fault, boolean stops, boolean printsTrace) {

  /** Prints a line for each history, and the events of the key that has a violation. */
  int runInDetail(Histories histories) {
    return run(
        histories,
        (seed, verdict) -> {
          if (verdict.violation().isPresent() && !printsTrace)
            System.out.println(histories.runTraced(seed, planted(histories)).trace());
          System.out.println(summary(seed, verdict));
        });
  }

  /** Prints only the violations. */
  int runQuietly(Histories histories) {
    return run(
        histories,
        (seed, verdict) ->
            verdict
                .violation()
                .ifPresent(what -> System.out.println("seed " + seed + ": " + what)));
  }

  /** Returns the exit code: 1 after a violation. */
  private int run(Histories histories, BiConsumer<Long, Verdict> report) {
    PlantedFault planted = planted(histories);
    Totals totals = new Totals();
    long startNanos = System.nanoTime();
    long played = 0;
    long failed = 0;
    for (; played < count && !(stops && failed > 0); played++) {
      long seed = first + played;
      Verdict verdict =
          printsTrace ? histories.runTraced(seed, planted) : histories.run(seed, planted);
      if (printsTrace) System.out.println(verdict.trace());
      report.accept(seed, verdict);
      if (verdict.violation().isPresent()) failed++;
      totals.add(verdict);
    }
    if (played > 1) {
      System.out.print(totals.table(histories.events()));
      System.out.printf(
          Locale.ROOT,
          "%d histories, %d failed, %.1f s%n",
          played,
          failed,
          (System.nanoTime() - startNanos) / 1e9);
    } else {
      System.out.printf(Locale.ROOT, "%d histories, %d failed%n", played, failed);
    }
    return failed == 0 ? 0 : 1;
  }

  private PlantedFault planted(Histories histories) {
    String label = fault.toLowerCase(Locale.ROOT).replace('_', '-');
    if (label.equals(PlantedFault.NONE.label())) return PlantedFault.NONE;
    for (PlantedFault each : histories.faults()) if (each.label().equals(label)) return each;
    throw new IllegalArgumentException(
        "--fault is one of " + histories.faults().stream().map(PlantedFault::label).toList());
  }

  private static String summary(long seed, Verdict verdict) {
    return String.format(
        Locale.ROOT,
        "seed %d: %s; trace %016x, %d writes, %d acknowledged, %d required, %d tombstones reaped,"
            + " %d results of queries, %d events in %d s",
        seed,
        verdict.violation().orElse("good"),
        verdict.traceHash(),
        verdict.count(ValueEvent.VERSIONS),
        verdict.count(ValueEvent.ACKNOWLEDGED_WRITES),
        verdict.count(ValueEvent.REQUIRED_WRITES),
        verdict.count(ValueEvent.CHECKED_REAPS),
        verdict.count(ValueEvent.PROMISED_RESULTS),
        verdict.events(),
        verdict.virtualMillis() / 1000);
  }
}
