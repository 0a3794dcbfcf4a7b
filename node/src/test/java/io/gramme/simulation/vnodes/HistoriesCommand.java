package io.gramme.simulation.vnodes;

import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * The commands behind {@code scripts/simulate consensus} and {@code scripts/simulate feed}.
 *
 * @param first the first seed
 * @param count the number of histories
 * @param fault the name of a planted fault, or "none"
 * @param stops whether the first violation ends the run
 */
public record HistoriesCommand(
    long first, long count, String fault, boolean stops, boolean printsTrace) {

  /** Returns the exit code: 1 after a violation. */
  public int runConsensus() {
    PlantedFault planted = planted(PlantedFault.values(), PlantedFault::label);
    ConsensusSimulation simulation = new ConsensusSimulation();
    return run(seed -> simulation.run(seed, planted, printsTrace), Event.ofConsensus());
  }

  /** Returns the exit code: 1 after a violation. */
  public int runFeed() {
    FeedFault planted = planted(FeedFault.values(), FeedFault::label);
    FeedSimulation simulation = new FeedSimulation();
    return run(seed -> simulation.run(seed, planted, printsTrace), Event.ofFeeds());
  }

  private int run(LongFunction<Verdict> history, Set<Event> events) {
    long[] totals = new long[Event.values().length];
    long[] histories = new long[totals.length];
    long startNanos = System.nanoTime();
    long played = 0;
    long failed = 0;
    for (; played < count && !(stops && failed > 0); played++) {
      long seed = first + played;
      Verdict verdict = history.apply(seed);
      if (printsTrace) System.out.println(verdict.trace());
      verdict.violation().ifPresent(what -> System.out.println("seed " + seed + ": " + what));
      if (verdict.violation().isPresent()) failed++;
      Arrays.setAll(totals, i -> totals[i] + verdict.counts()[i]);
      Arrays.setAll(histories, i -> histories[i] + Long.signum(verdict.counts()[i]));
    }
    if (played > 1) printCounts(events, totals, histories);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    System.out.printf(Locale.ROOT, "%d histories in %.1f s, %d failed%n", played, seconds, failed);
    return failed == 0 ? 0 : 1;
  }

  private <F> F planted(F[] all, Function<F, String> label) {
    for (F each : all) if (label.apply(each).equals(fault)) return each;
    throw new IllegalArgumentException(
        "--fault is one of " + Arrays.stream(all).map(label).toList());
  }

  private static void printCounts(Set<Event> events, long[] totals, long[] histories) {
    String row = "%-26s %12s %12s%n";
    System.out.printf(row, "event", "total", "histories");
    for (Event event : events)
      System.out.printf(row, event.label(), totals[event.ordinal()], histories[event.ordinal()]);
  }
}
