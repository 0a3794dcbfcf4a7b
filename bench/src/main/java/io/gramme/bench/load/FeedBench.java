package io.gramme.bench.load;

import io.gramme.bench.load.Backlog.Speed;
import io.gramme.bench.load.Watches.Cost;
import io.gramme.bench.options.Protocol;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Measures change feeds and watches on one ring, after one warm-up. The name of a scenario selects
 * its measurement.
 *
 * <p>Exit codes: 0 for success; 1 if a request failed, a change did not arrive or a watch did not
 * wait; 2 for invalid arguments.
 */
@Command(name = "feed-bench", description = "Measures change feeds and watches.")
public final class FeedBench extends ScenarioCommand {

  /** The largest page, and the default. */
  private static final List<Integer> PAGE_KEYS = List.of(1_000, 100);

  /** The scenario to which writes with a feed are compared. */
  private static final String PLAIN_WRITES = "put-plain";

  /** The measurements, each with its own table. */
  private enum Part {
    BACKLOG,
    DELAY,
    WATCHES,
    WRITES;

    String prefix() {
      return "feed-" + name().toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private final TurnCount count = new TurnCount(10);

  private final Set<Part> begun = EnumSet.noneOf(Part.class);

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    List<Scenario> measured = measured(scenarios);
    measured.forEach(FeedBench::requireMeasurable);
    Preparation preparation = preparation(nodes());
    warmUp(scenarios, scenario -> firstTurn(scenario, preparation));
    long failures = 0;
    for (Scenario scenario : measured) {
      log(scenario.name() + ": " + scenario.title());
      failures +=
          switch (part(scenario)) {
            case BACKLOG -> backlog(scenario);
            case DELAY -> delay(scenario);
            case WATCHES -> watches(scenario, preparation);
            case WRITES -> writes(scenario, scenarios.one(PLAIN_WRITES), preparation);
          };
    }
    return failures == 0 ? 0 : 1;
  }

  /** Compares a consumer that is behind with the reads of the scenario, on the same keys. */
  private long backlog(Scenario reads) throws IOException, InterruptedException {
    FeedBucket bucket = new FeedBucket(nodes(), reads.bucketPath());
    Backlog backlog = new Backlog(nodes(), bucket, bucket.begin());
    // Also the keys that exist are written, because the cursor must precede them all.
    firstTurn(reads, new Preparation(nodes(), REQUEST_TIMEOUT, false));
    // No warm-up contains pages.
    backlog.read(PAGE_KEYS.get(0), reads.length().multipliedBy(count.value()));
    head(
        Part.BACKLOG,
        "max | turns | changes/s : reads/s (95 %) | changes/s | reads/s | server µs/change"
            + " | server µs/read | events per change | failed requests");
    long failures = 0;
    for (int maxKeys : PAGE_KEYS) {
      Turns<Speed> turns =
          Turns.take(
              count,
              () -> {
                backlog.read(maxKeys, reads.warmup());
                return backlog.read(maxKeys, reads.length());
              },
              () -> Speed.of(turn(reads)));
      long failed = turns.other().stream().mapToLong(Speed::failed).sum();
      row(
          "%s | %d | %d | %s | %.0f | %.0f | %.0f | %.0f | %.2f | %d",
          reads.name(),
          maxKeys,
          count.value(),
          turns.ratio(Speed::perSecond),
          turns.ownMean(Speed::perSecond),
          turns.otherMean(Speed::perSecond),
          turns.ownMean(Speed::serverMicros),
          turns.otherMean(Speed::serverMicros),
          turns.ownMean(Speed::eventsPerKey),
          failed);
      failures += failed;
    }
    return failures;
  }

  private long delay(Scenario scenario) throws IOException, InterruptedException {
    FeedDelays.Result result = new FeedDelays(scenario).measure(nodes());
    Latency delays = result.delays();
    head(Part.DELAY, "consumers | changes | p50 ms | p95 ms | p99 ms | max ms | missing changes");
    row(
        "%s | %d | %d | %.0f | %.0f | %.0f | %.0f | %d",
        scenario.name(),
        scenario.connections(),
        delays.count(),
        delays.p50(),
        delays.p95(),
        delays.p99(),
        delays.max(),
        result.missing());
    return result.missing();
  }

  private long watches(Scenario scenario, Preparation preparation)
      throws IOException, InterruptedException {
    preparation.prepare(scenario);
    Watches watches = new Watches(nodes(), scenario);
    // The first turn compiles the code of a watch.
    watches.with();
    Turns<Cost> turns = Turns.take(count, watches::with, watches::without);
    double[] added =
        IntStream.range(0, count.value())
            .mapToDouble(
                i -> turns.own().get(i).percentOfCore() - turns.other().get(i).percentOfCore())
            .sorted()
            .toArray();
    long ended = turns.own().stream().mapToLong(Cost::ended).sum();
    head(
        Part.WATCHES,
        "watches | turns | % of a core with | without | difference (least to most of a turn)"
            + " | watches that ended");
    row(
        "%s | %d | %d | %.1f | %.1f | %.1f (%.1f to %.1f) | %d",
        scenario.name(),
        scenario.connections(),
        count.value(),
        turns.ownMean(Cost::percentOfCore),
        turns.otherMean(Cost::percentOfCore),
        Arrays.stream(added).average().orElseThrow(),
        added[0],
        added[added.length - 1],
        ended);
    return ended;
  }

  private long writes(Scenario scenario, Scenario base, Preparation preparation)
      throws IOException, InterruptedException {
    firstTurn(base, preparation);
    firstTurn(scenario, preparation);
    Turns<Measurement> turns = Turns.take(count, () -> turn(scenario), () -> turn(base));
    TurnTable table = new TurnTable(out());
    if (beginsTable(Part.WRITES)) table.begin("feed", base.name());
    return table.add(scenario.name(), turns);
  }

  /** Stores the keys and compiles the code of a scenario. */
  private void firstTurn(Scenario scenario, Preparation preparation)
      throws IOException, InterruptedException {
    preparation.prepare(scenario);
    turn(scenario);
  }

  private void head(Part part, String columns) {
    if (!beginsTable(part)) return;
    out().println("| scenario | " + columns + " |");
    out().println("|---".repeat(columns.split("\\|").length + 1) + "|");
  }

  private boolean beginsTable(Part part) {
    if (begun.contains(part)) return false;
    if (!begun.isEmpty()) out().println();
    return begun.add(part);
  }

  private void row(String format, Object... cells) {
    out().printf(Locale.ROOT, "| " + format + " |%n", cells).flush();
  }

  private static void requireMeasurable(Scenario scenario) {
    Part part = part(scenario);
    if (part == Part.WRITES) return;
    if (scenario.protocol() != Protocol.HTTP || scenario.hasSets() || scenario.isConsistent())
      throw new IllegalArgumentException(scenario.name() + " needs http and ordinary values");
    if (part == Part.DELAY) Scenario.require(scenario.isOpen(), "rate", scenario.rate());
    if (part != Part.WATCHES) return;
    Scenario.require(scenario.keys() >= scenario.connections(), "keys", scenario.keys());
    boolean endsBeforeWatch = scenario.warmup().plus(scenario.length()).compareTo(Watches.WAIT) < 0;
    Scenario.require(endsBeforeWatch, "length", scenario.length());
  }

  private static Part part(Scenario scenario) {
    List<String> prefixes = Stream.of(Part.values()).map(Part::prefix).toList();
    return Stream.of(Part.values())
        .filter(part -> scenario.name().startsWith(part.prefix()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--feed needs names that begin with one of " + prefixes + ": " + scenario.name()));
  }
}
