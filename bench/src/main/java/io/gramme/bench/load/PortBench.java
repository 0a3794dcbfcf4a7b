package io.gramme.bench.load;

import io.gramme.bench.options.Protocol;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Compares the Protocol Buffers port with HTTP. One ring receives the same load through both ports
 * in turns.
 *
 * <p>Exit codes: 0 for success, 1 if requests failed or a scenario could not run, 2 for invalid
 * arguments.
 */
@Command(name = "port-bench", description = "Compares the Protocol Buffers port with HTTP.")
public final class PortBench extends ScenarioCommand {

  @Mixin private final TurnCount count = new TurnCount(16);

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    List<Scenario> measured = measured(scenarios);
    Preparation preparation = new Preparation(nodes(), REQUEST_TIMEOUT);
    Runner onBothPorts =
        scenario -> {
          preparation.prepare(scenario);
          for (Protocol protocol : Protocol.values()) measure(scenario.through(protocol));
        };
    warmUp(scenarios, onBothPorts);
    out()
        .println(
            "| scenario | turns | server µs/op, port : HTTP (95 %) | ops/s, port : HTTP (95 %) "
                + "| port µs/op | HTTP µs/op | port p99 ms | HTTP p99 ms | failed requests |");
    out().println("|---".repeat(9) + "|");
    long failed = 0;
    for (Scenario scenario : measured) {
      // The first turn stores the keys and compiles the code of the scenario.
      onBothPorts.run(scenario);
      failed += compare(scenario);
    }
    return failed == 0 ? 0 : 1;
  }

  /** Prints the row of a scenario, and returns the number of failed requests. */
  private long compare(Scenario scenario) throws IOException, InterruptedException {
    Turns<Measurement> turns =
        Turns.take(
            count,
            () -> measure(scenario.through(Protocol.PB)),
            () -> measure(scenario.through(Protocol.HTTP)));
    long failed =
        Stream.concat(turns.own().stream(), turns.other().stream())
            .mapToLong(Measurement::failed)
            .sum();
    out()
        .printf(
            Locale.ROOT,
            "| %s | %d | %s | %s | %.0f | %.0f | %.1f | %.1f | %d |%n",
            scenario.name(),
            count.value(),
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

  private Measurement measure(Scenario scenario) throws IOException, InterruptedException {
    Measurement turn = new LoadRun(nodes(), scenario, REQUEST_TIMEOUT, () -> false).measure();
    if (turn.failed() > 0) log(scenario.name() + ", " + scenario.protocol() + ": " + turn.errors());
    return turn;
  }
}
