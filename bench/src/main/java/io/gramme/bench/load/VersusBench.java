package io.gramme.bench.load;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Compares scenarios with another one. One ring receives both loads in turns.
 *
 * <p>Exit codes: 0 for success, 1 if requests failed or a scenario could not run, 2 for invalid
 * arguments.
 */
@Command(name = "versus-bench", description = "Compares scenarios with another one.")
public final class VersusBench extends ScenarioCommand {

  @Option(
      names = "--versus",
      paramLabel = "SCENARIO",
      required = true,
      description = "the base of the ratios")
  private String baseName;

  @Mixin private final TurnCount count = new TurnCount(8);

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    List<Scenario> measured = measured(scenarios);
    Scenario base = scenarios.one(baseName);
    Preparation preparation = preparation(nodes());
    Runner prepared =
        scenario -> {
          preparation.prepare(scenario);
          turn(scenario);
        };
    warmUp(scenarios, prepared);
    // The first turn stores the keys and compiles the code of a scenario.
    prepared.run(base);
    TurnTable table = new TurnTable(out());
    table.begin("this", base.name());
    long failed = 0;
    for (Scenario scenario : measured) {
      prepared.run(scenario);
      failed +=
          table.add(scenario.name(), Turns.take(count, () -> turn(scenario), () -> turn(base)));
    }
    return failed == 0 ? 0 : 1;
  }
}
