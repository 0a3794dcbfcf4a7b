package io.gramme.bench.load;

import io.gramme.bench.options.Protocol;
import java.io.IOException;
import java.util.List;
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
    Preparation preparation = preparation(nodes());
    Runner onBothPorts =
        scenario -> {
          preparation.prepare(scenario);
          for (Protocol protocol : List.of(Protocol.HTTP, Protocol.PB))
            turn(scenario.through(protocol));
        };
    warmUp(scenarios, onBothPorts);
    TurnTable table = new TurnTable(out());
    table.begin("port", "HTTP");
    long failed = 0;
    for (Scenario scenario : measured) {
      // The first turn stores the keys and compiles the code of the scenario.
      onBothPorts.run(scenario);
      failed += table.add(scenario.name(), turns(scenario));
    }
    return failed == 0 ? 0 : 1;
  }

  private Turns<Measurement> turns(Scenario scenario) throws IOException, InterruptedException {
    return Turns.take(
        count,
        () -> turn(scenario.through(Protocol.PB)),
        () -> turn(scenario.through(Protocol.HTTP)));
  }
}
