package io.gramme.bench.load;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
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
      names = {"--timeout", "--patience"}, // --patience is a deprecated alias
      paramLabel = "SECONDS",
      description = "of a request (default: 10)")
  private long timeoutSeconds = REQUEST_TIMEOUT.toSeconds();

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
      names = "--until",
      paramLabel = "FILE",
      description = "ends a scenario early when this file exists")
  private List<Path> until = List.of();

  @Option(names = "--stored", description = "expects the keys to exist, and stores none")
  private boolean stored;

  @Option(names = "--rows-only", description = "prints no table head")
  private boolean rowsOnly;

  @Option(names = "--list", description = "prints the names in the file and exits")
  private boolean list;

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    if (list) {
      scenarios.names().forEach(out()::println);
      return 0;
    }
    if (timeoutSeconds < 1) throw new IllegalArgumentException("--timeout must be at least 1");
    return new Run(access.grantedTo(nodes())).run(scenarios);
  }

  /** One run of the command. */
  private final class Run {

    private final PrintWriter out = out();
    private final Duration requestTimeout = Duration.ofSeconds(timeoutSeconds);
    private final BooleanSupplier mustEnd = () -> until.stream().anyMatch(Files::exists);
    private final List<LoadedNode> targets;
    private final Preparation preparation;

    Run(List<LoadedNode> targets) {
      this.targets = targets;
      this.preparation = new Preparation(targets, requestTimeout);
    }

    int run(Scenarios all) throws IOException, InterruptedException {
      List<Scenario> scenarios = measured(all);
      for (LoadedNode target : targets) {
        if (!target.answers())
          throw new IOException(target.node() + " does not answer; is the cluster running?");
      }
      Results before = against.isEmpty() ? Results.none() : Results.read(resultsFile());
      warmUp(all, this::measure);
      List<Measurement> measured = new ArrayList<>();
      Table table = new Table(before);
      if (!rowsOnly) out.println(table.heading());
      for (Scenario scenario : scenarios) {
        measured.add(measure(scenario));
        out.println(table.row(measured.get(measured.size() - 1)));
        out.flush();
      }
      Results now = Results.here(measured);
      for (Path path : json) now.write(path);
      for (Path directory : plot) new Plots(directory).draw(measured);
      if (save && !against.isEmpty()) before.with(now.brief()).write(resultsFile());
      return 0;
    }

    private Measurement measure(Scenario scenario) throws IOException, InterruptedException {
      int missing = stored ? 0 : preparation.missing(scenario);
      if (missing > 0) {
        log("storing " + missing + " keys of " + scenario.valueBytes() + " bytes");
        preparation.prepare(scenario);
      }
      log(scenario.name() + ": " + scenario.title());
      return new LoadRun(targets, scenario, requestTimeout, mustEnd).measure();
    }

    private Path resultsFile() {
      return against.get(0).resolve(Machine.here().name() + ".json");
    }
  }
}
