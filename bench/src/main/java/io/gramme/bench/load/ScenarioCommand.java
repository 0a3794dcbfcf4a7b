package io.gramme.bench.load;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * A command that runs scenarios of a file against nodes. It exits with 1 if a scenario could not
 * run, and with 2 for invalid arguments.
 */
abstract class ScenarioCommand implements Callable<Integer> {

  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  /** Runs a scenario once. */
  @FunctionalInterface
  interface Runner {
    void run(Scenario scenario) throws IOException, InterruptedException;
  }

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "SCENARIO",
      description = "names of scenarios or of sets",
      arity = "0..*")
  private List<String> names = new ArrayList<>();

  @Option(names = "--file", paramLabel = "FILE", required = true, description = "the scenarios")
  private Path file;

  @Option(
      names = "--node",
      paramLabel = "HOST:PORT[@PID]",
      description = "a node; with the pid of its local process, its CPU time is measured")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--set",
      paramLabel = "FIELD=VALUE",
      description = "sets a field in all scenarios")
  private Map<String, String> fields = new LinkedHashMap<>();

  @Option(
      names = "--unmeasured",
      paramLabel = "SCENARIO",
      description = "runs first, without results")
  private List<String> unmeasured = new ArrayList<>();

  @Option(names = "--stored", description = "expects the keys to exist, and stores none")
  private boolean isStored;

  @Override
  public final Integer call() throws InterruptedException {
    try {
      return run(Scenarios.read(file).with(fields));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException e) {
      log(e.getMessage());
      return 1;
    }
  }

  /**
   * Runs the command and returns its exit code.
   *
   * @param scenarios all of the file, with the fields of the arguments
   * @throws IllegalArgumentException if an argument is invalid
   */
  abstract int run(Scenarios scenarios) throws IOException, InterruptedException;

  /** The nodes of the arguments. */
  final List<LoadedNode> nodes() {
    if (nodes.isEmpty()) throw new IllegalArgumentException("--node is missing");
    return nodes.stream().map(LoadedNode::parse).toList();
  }

  /** The scenarios that the arguments name for measurement. */
  final List<Scenario> measured(Scenarios scenarios) {
    if (names.isEmpty())
      throw new IllegalArgumentException("a scenario is missing; --list prints their names");
    return named(scenarios, names);
  }

  /** Runs the scenarios that come first, without results. */
  final void warmUp(Scenarios scenarios, Runner runner) throws IOException, InterruptedException {
    for (Scenario scenario : named(scenarios, unmeasured)) runner.run(scenario);
  }

  /** The preparation of some nodes. With {@code --stored}, it stores nothing. */
  final Preparation preparation(List<LoadedNode> targets) {
    return new Preparation(targets, REQUEST_TIMEOUT, isStored);
  }

  /** Runs a scenario once on the nodes of the arguments, and logs its errors. */
  final Measurement turn(Scenario scenario) throws IOException, InterruptedException {
    Measurement turn = new LoadRun(nodes(), scenario, REQUEST_TIMEOUT, () -> false).measure();
    if (turn.failed() > 0) log(scenario.name() + ", " + scenario.protocol() + ": " + turn.errors());
    return turn;
  }

  final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Prints to the error stream, so that the standard output has only the table. */
  final void log(String text) {
    spec.commandLine().getErr().println(text);
    spec.commandLine().getErr().flush();
  }

  private static List<Scenario> named(Scenarios scenarios, List<String> names) {
    return names.stream().flatMap(name -> scenarios.named(name).stream()).toList();
  }
}
