package io.gramme.bench.load;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Runs scenarios against running nodes and prints a line of results for each.
 *
 * <p>Exit codes: 0 if all scenarios ran, 1 if one could not run, 2 for invalid arguments.
 */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs scenarios of a file against running nodes and prints latency, throughput and CPU time.",
      "It stores the keys first. In an open loop, the latency of a request starts at its scheduled",
      "time. All results include failed requests."
    })
public final class Bench extends ScenarioCommand {

  @Mixin private AccessOptions access;

  @Option(
      names = "--against",
      paramLabel = "DIR",
      description = "prints ratios to the results of this machine type in a directory")
  private List<Path> against = List.of();

  @Option(names = "--save", description = "stores the results in the directory of --against")
  private boolean save;

  @Option(names = "--json", paramLabel = "FILE", description = "writes all results")
  private List<Path> json = List.of();

  @Option(names = "--plot", paramLabel = "DIR", description = "draws SVG files")
  private List<Path> plot = List.of();

  @Option(
      names = "--background",
      paramLabel = "SCENARIO",
      description = "runs at the same time as each measured scenario, and has a row of its own")
  private List<String> background = List.of();

  @Option(names = "--list", description = "prints the names in the file and exits")
  private boolean list;

  @Option(
      names = "--lines",
      description = "prints the keys of a scenario for gramme import, and exits")
  private boolean lines;

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    if (list) {
      scenarios.names().forEach(out()::println);
      return 0;
    }
    if (lines) {
      List<Scenario> named = measured(scenarios);
      if (named.size() != 1) throw new IllegalArgumentException("--lines needs one scenario");
      new KeyLines(named.get(0)).print(out());
      return 0;
    }
    if (background.size() > 1) throw new IllegalArgumentException("--background is repeated");
    return new Run(access.grantedTo(nodes())).run(scenarios);
  }

  /** One run of the command. */
  private final class Run {

    private final PrintWriter out = out();
    private final List<LoadedNode> targets;
    private final Preparation preparation;

    Run(List<LoadedNode> targets) {
      this.targets = targets;
      this.preparation = preparation(targets);
    }

    int run(Scenarios all) throws IOException, InterruptedException {
      List<Scenario> scenarios = measured(all);
      Optional<Scenario> other = background.stream().findFirst().map(all::one);
      for (LoadedNode target : targets) {
        if (!target.answers())
          throw new IOException(target.node() + " does not answer; is the cluster running?");
      }
      Results before = against.isEmpty() ? Results.none() : Results.read(resultsFile());
      warmUp(all, this::measure);
      List<Measurement> measured = new ArrayList<>();
      Table table = new Table(before);
      out.println(table.heading());
      for (Scenario scenario : scenarios) {
        List<Measurement> rows =
            other.isEmpty() ? List.of(measure(scenario)) : measureBoth(scenario, other.get());
        measured.addAll(rows);
        rows.forEach(row -> out.println(table.row(row)));
        out.flush();
      }
      Results now = Results.here(measured);
      for (Path path : json) now.write(path);
      for (Path directory : plot) new Plots(directory).draw(measured);
      if (save && !against.isEmpty()) before.with(now.brief()).write(resultsFile());
      return 0;
    }

    private Measurement measure(Scenario scenario) throws IOException, InterruptedException {
      prepare(scenario);
      Measurement load = new LoadRun(targets, scenario, REQUEST_TIMEOUT, () -> false).measure();
      LoadedNode.awaitQuiet(targets);
      return load;
    }

    /** The background ends with the scenario. The CPU time in each result is that of both. */
    private List<Measurement> measureBoth(Scenario scenario, Scenario other)
        throws IOException, InterruptedException {
      prepare(other);
      prepare(scenario);
      AtomicBoolean isOver = new AtomicBoolean();
      FutureTask<Measurement> running =
          new FutureTask<>(new LoadRun(targets, other, REQUEST_TIMEOUT, isOver::get)::measure);
      new Thread(running, "background").start();
      try {
        Measurement own = new LoadRun(targets, scenario, REQUEST_TIMEOUT, () -> false).measure();
        isOver.set(true);
        return List.of(own, running.get());
      } catch (ExecutionException e) {
        throw new IOException(other.name() + ": " + e.getCause().getMessage(), e);
      } finally {
        isOver.set(true);
      }
    }

    private void prepare(Scenario scenario) throws IOException {
      int missing = preparation.missing(scenario);
      if (missing > 0) {
        log("storing " + missing + " keys of " + scenario.valueBytes() + " bytes");
        preparation.prepare(scenario);
      }
      log(scenario.name() + ": " + scenario.title());
    }

    private Path resultsFile() {
      return against.get(0).resolve(Machine.here().name() + ".json");
    }
  }
}
