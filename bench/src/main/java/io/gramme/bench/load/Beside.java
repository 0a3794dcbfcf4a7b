package io.gramme.bench.load;

import io.gramme.bench.process.ProcessFigures;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures two clusters alternately and prints the ratios of this tree to the other. The idle
 * cluster keeps running: after a pause its members would suspect each other, and each turn would
 * measure their hints and repairs.
 *
 * <p>Exit codes: 0 if the CPU time of no scenario exceeds the limit, 1 if one does or could not
 * run, 2 for invalid arguments.
 */
@Command(name = "beside", description = "Measures two clusters alternately.")
public final class Beside extends ScenarioCommand {

  @Option(names = "--other", required = true, description = "HOST:PORT@PID of the other tree")
  private List<String> others = new ArrayList<>();

  /** The access to the nodes of this tree. */
  @Mixin private AccessOptions access;

  @Option(names = "--other-ca", description = "the CA of the other nodes, which then receive TLS")
  private List<Path> otherCa = List.of();

  @Option(names = "--set-this", description = "FIELD=VALUE in the scenarios of this tree only")
  private Map<String, String> ownFields = new LinkedHashMap<>();

  @Mixin private final TurnCount count = new TurnCount(10);

  @Option(names = "--within", description = "the allowed increase of CPU time in percent")
  private double within = 3;

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    List<LoadedNode> plain = others.stream().map(LoadedNode::parse).toList();
    return new Run(
            side(access.grantedTo(nodes()), scenarios.with(ownFields)),
            side(access.grantedTo(plain, otherCa), scenarios))
        .run(scenarios);
  }

  private Side side(List<LoadedNode> targets, Scenarios scenarios) {
    if (targets.stream().anyMatch(target -> target.pid() == 0))
      throw new IllegalArgumentException("the pid of a node is missing; use host:port@pid");
    return new Side(targets, preparation(targets), scenarios);
  }

  /**
   * One turn of a tree.
   *
   * @param anonymousBytes the memory of all its nodes afterwards
   */
  private record Turn(Measurement load, long anonymousBytes) {}

  private record Side(List<LoadedNode> nodes, Preparation preparation, Scenarios scenarios) {

    /** Runs a scenario with the fields of this side. */
    Turn measure(Scenario common) throws IOException, InterruptedException {
      Scenario scenario = scenarios.named(common.name()).get(0);
      preparation.prepare(scenario);
      Measurement load = new LoadRun(nodes, scenario, REQUEST_TIMEOUT, () -> false).measure();
      LoadedNode.awaitQuiet(nodes);
      return new Turn(
          load,
          nodes.stream().mapToLong(each -> ProcessFigures.of(each.pid()).anonymousBytes()).sum());
    }
  }

  /** One run of the command. */
  private final class Run {

    private final PrintWriter out = out();
    private final Side thisTree;
    private final Side other;

    Run(Side thisTree, Side other) {
      this.thisTree = thisTree;
      this.other = other;
    }

    int run(Scenarios scenarios) throws IOException, InterruptedException {
      List<Scenario> measured = measured(scenarios);

      warmUp(scenarios, this::runOnBoth);
      out.println(
          "| scenario | turns | server µs/op, ratio (95 %) | ops/s, ratio (95 %) "
              + "| anonymous memory, ratio (95 %) | this µs/op | other µs/op | this ops/s | other ops/s | this p99 ms "
              + "| other p99 ms | failed requests | |");
      out.println("|---".repeat(13) + "|");
      boolean isAbove = false;
      for (Scenario scenario : measured) isAbove |= compare(scenario);
      return isAbove ? 1 : 0;
    }

    private void runOnBoth(Scenario scenario) throws IOException, InterruptedException {
      thisTree.measure(scenario);
      other.measure(scenario);
    }

    /** Whether the CPU time of this tree certainly exceeds the limit. */
    private boolean compare(Scenario scenario) throws IOException, InterruptedException {
      // The first turn of each tree stores the keys and compiles the code of the scenario.
      runOnBoth(scenario);
      Turns<Turn> turns =
          Turns.take(count, () -> thisTree.measure(scenario), () -> other.measure(scenario));
      ToDoubleFunction<Turn> cpu = turn -> turn.load().serverMicrosPerOperation();
      ToDoubleFunction<Turn> rate = turn -> turn.load().operationsPerSecond();
      ToDoubleFunction<Turn> p99 = turn -> turn.load().all().p99();
      Ratio cost = turns.ratio(cpu);
      boolean isAbove = cost.isAbove(within / 100);
      out.printf(
          Locale.ROOT,
          "| %s | %d | %s | %s | %s | %.0f | %.0f | %.0f | %.0f | %.1f | %.1f | %d and %d | %s |%n",
          scenario.name(),
          count.value(),
          cost,
          turns.ratio(rate),
          turns.ratio(Turn::anonymousBytes),
          turns.ownMean(cpu),
          turns.otherMean(cpu),
          turns.ownMean(rate),
          turns.otherMean(rate),
          turns.ownMean(p99),
          turns.otherMean(p99),
          failed(turns.own()),
          failed(turns.other()),
          isAbove ? "costs more" : "");
      out.flush();
      return isAbove;
    }

    private static long failed(List<Turn> turns) {
      return turns.stream().mapToLong(turn -> turn.load().failed()).sum();
    }
  }
}
