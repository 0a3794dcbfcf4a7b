package io.gramme.simulation.consensus;

import io.gramme.simulation.consensus.ConsensusSimulation.Verdict;
import java.util.Arrays;
import java.util.Locale;

/**
 * The command behind {@code scripts/simulate consensus}.
 *
 * @param first the first seed
 * @param count the number of histories
 * @param fault the name of a planted fault, or "none"
 * @param stops whether the first violation ends the run
 */
public record ConsensusCommand(
    long first, long count, String fault, boolean stops, boolean printsTrace) {

  /** Returns the exit code: 1 after a violation. */
  public int run() {
    PlantedFault planted = planted();
    ConsensusSimulation simulation = new ConsensusSimulation();
    long[] totals = new long[Event.values().length];
    long[] histories = new long[totals.length];
    long startNanos = System.nanoTime();
    long played = 0;
    long failed = 0;
    for (; played < count && !(stops && failed > 0); played++) {
      long seed = first + played;
      Verdict verdict = simulation.run(seed, planted, printsTrace);
      if (printsTrace) System.out.println(verdict.trace());
      verdict.violation().ifPresent(what -> System.out.println("seed " + seed + ": " + what));
      if (verdict.violation().isPresent()) failed++;
      Arrays.setAll(totals, i -> totals[i] + verdict.counts()[i]);
      Arrays.setAll(histories, i -> histories[i] + Long.signum(verdict.counts()[i]));
    }
    if (played > 1) printCounts(totals, histories);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    System.out.printf(Locale.ROOT, "%d histories in %.1f s, %d failed%n", played, seconds, failed);
    return failed == 0 ? 0 : 1;
  }

  private PlantedFault planted() {
    for (PlantedFault each : PlantedFault.values()) if (each.label().equals(fault)) return each;
    throw new IllegalArgumentException(
        "--fault is one of "
            + Arrays.stream(PlantedFault.values()).map(PlantedFault::label).toList());
  }

  private static void printCounts(long[] totals, long[] histories) {
    String row = "%-26s %12s %12s%n";
    System.out.printf(row, "event", "total", "histories");
    for (Event event : Event.values())
      System.out.printf(row, event.label(), totals[event.ordinal()], histories[event.ordinal()]);
  }
}
