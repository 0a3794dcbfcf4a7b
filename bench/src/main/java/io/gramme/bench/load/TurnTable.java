package io.gramme.bench.load;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.stream.Stream;

/** The Markdown table that compares two loads of one ring. */
record TurnTable(PrintWriter out) {

  /** Prints the head, with the names of both sides. */
  void begin(String own, String other) {
    out.printf(
        "| scenario | turns | server µs/op, %1$s : %2$s (95 %%) | ops/s, %1$s : %2$s (95 %%) "
            + "| %1$s µs/op | %2$s µs/op | %1$s p99 ms | %2$s p99 ms | failed requests |%n",
        own, other);
    out.println("|---".repeat(9) + "|");
  }

  /** Prints the row of a scenario, and returns the number of failed requests. */
  long add(String scenario, Turns<Measurement> turns) throws IOException {
    long failed =
        Stream.concat(turns.own().stream(), turns.other().stream())
            .mapToLong(Measurement::failed)
            .sum();
    out.printf(
            Locale.ROOT,
            "| %s | %d | %s | %s | %.0f | %.0f | %.1f | %.1f | %d |%n",
            scenario,
            turns.own().size(),
            turns.ratio(Measurement::serverMicrosPerOperation),
            turns.ratio(Measurement::operationsPerSecond),
            turns.ownMean(Measurement::serverMicrosPerOperation),
            turns.otherMean(Measurement::serverMicrosPerOperation),
            turns.ownMean(turn -> turn.all().p99()),
            turns.otherMean(turn -> turn.all().p99()),
            failed)
        .flush();
    return failed;
  }
}
