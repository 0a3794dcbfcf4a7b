package io.gramme.bench.load;

import io.gramme.bench.load.AtomicCounter.Attempt;
import io.gramme.bench.options.Protocol;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;

/**
 * Lets the connections of a scenario add to one key by compare-and-set, and shows how evenly they
 * succeed.
 *
 * <p>Exit codes: 0 for success, 1 if the count is wrong, if a client never succeeded or if a
 * scenario could not run, 2 for invalid arguments.
 */
@Command(name = "contention-bench", description = "Adds to one key from many clients.")
public final class ContentionBench extends ScenarioCommand {

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .executor(Runnable::run)
          .build();

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    List<Scenario> measured = measured(scenarios);
    if (!measured.stream().allMatch(it -> it.protocol() == Protocol.HTTP))
      throw new IllegalArgumentException("--contend needs the protocol http");
    Preparation preparation = preparation(nodes());
    warmUp(
        scenarios,
        scenario -> {
          preparation.prepare(scenario);
          turn(scenario);
        });
    out()
        .println(
            "| scenario | clients | additions/s | fewest of a client | most of a client | conflicts"
                + " | failed | unknown | additions | final count |");
    out().println("|---".repeat(10) + "|");
    boolean hasPassed = true;
    for (Scenario scenario : measured) {
      preparation.prepare(scenario);
      contend(scenario, scenario.warmup());
      hasPassed &= report(scenario, contend(scenario, scenario.length()));
    }
    return hasPassed ? 0 : 1;
  }

  /** Each call has a new key, which no late write of an earlier one can change. */
  private Contention contend(Scenario scenario, Duration length)
      throws IOException, InterruptedException {
    List<LoadedNode> nodes = nodes();
    String path = scenario.bucketPath() + "/keys/count-" + UUID.randomUUID();
    return Contention.measure(
        IntStream.range(0, scenario.connections())
            .mapToObj(i -> new AtomicCounter(http, nodes.get(i % nodes.size()).node(), path))
            .toList(),
        length);
  }

  private boolean report(Scenario scenario, Contention result) {
    var added = result.of(Attempt.ADDED);
    out()
        .printf(
            Locale.ROOT,
            "| %s | %d | %.0f | %d | %d | %d | %d | %d | %d | %d |%n",
            scenario.name(),
            added.getCount(),
            added.getSum() * 1000.0 / scenario.length().toMillis(),
            added.getMin(),
            added.getMax(),
            result.of(Attempt.CONFLICT).getSum(),
            result.of(Attempt.FAILED).getSum(),
            result.of(Attempt.UNKNOWN).getSum(),
            added.getSum(),
            result.count())
        .flush();
    if (!result.isCountRight()) log(scenario.name() + ": the additions do not explain the count");
    if (result.hasStarvedClient()) log(scenario.name() + ": a client has never succeeded");
    return result.isCountRight() && !result.hasStarvedClient();
  }
}
