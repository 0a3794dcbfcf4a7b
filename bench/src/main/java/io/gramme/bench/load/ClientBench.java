package io.gramme.bench.load;

import io.gramme.bench.process.ProcessFigures;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Compares the Java client with its HTTP library, used directly. Both send the same requests in
 * turns, each time from a new process, because programs also need a fast client after their start.
 *
 * <p>Exit codes: 0 for success, 1 if requests failed or a scenario could not run, 2 for invalid
 * arguments.
 */
@Command(name = "client-bench", description = "Compares the Java client with its HTTP library.")
public final class ClientBench extends ScenarioCommand {

  /** Each scenario is divided into this number of rows. */
  private static final int ROWS = 4;

  @Mixin private final TurnCount count = new TurnCount(4);

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    return new Run(nodes()).run(scenarios);
  }

  /**
   * The requests of one process in one part of its time.
   *
   * @param perSecond successful requests
   * @param cpuMicros CPU time of the process per request
   */
  private record Part(double perSecond, double cpuMicros) {

    static Part between(Sample first, Sample last, double seconds) {
      double successes = Math.max(1, last.successes() - first.successes());
      return new Part(successes / seconds, (last.cpuMicros() - first.cpuMicros()) / successes);
    }
  }

  /** The counters of a process at one time. */
  private record Sample(long successes, long failures, long cpuMicros) {}

  /** One run of the command. */
  private final class Run {

    private final PrintWriter out = out();
    private final List<LoadedNode> targets;
    private final Preparation preparation;
    private long failures;

    Run(List<LoadedNode> targets) {
      this.targets = targets;
      this.preparation = preparation(targets, REQUEST_TIMEOUT);
    }

    int run(Scenarios scenarios) throws IOException, InterruptedException {
      List<Scenario> measured = measured(scenarios);
      if (measured.stream().anyMatch(scenario -> scenario.type().isPresent()))
        throw new IllegalArgumentException(
            "--client needs scenarios without elements and consistent");
      warmUp(
          scenarios,
          scenario -> {
            preparation.prepare(scenario);
            new LoadRun(targets, scenario, REQUEST_TIMEOUT, () -> false).measure();
          });
      out.println(
          "| scenario | seconds after the start | client ops/s | library ops/s"
              + " | client : library at its end (95 %) | client µs/op | library µs/op |");
      out.println("|---|---|---|---|---|---|---|");
      for (Scenario scenario : measured) compare(scenario);
      return failures == 0 ? 0 : 1;
    }

    private void compare(Scenario scenario) throws IOException, InterruptedException {
      preparation.prepare(scenario);
      Turns<List<Part>> turns =
          Turns.take(count, () -> measure(true, scenario), () -> measure(false, scenario));
      double seconds = scenario.length().toMillis() / 1000.0 / ROWS;
      for (int row = 0; row < ROWS; row++) {
        int part = row;
        Part one = mean(turns.own(), row);
        Part other = mean(turns.other(), row);
        out.printf(
            "| %s | %.0f to %.0f | %.0f | %.0f | %s | %.0f | %.0f |%n",
            scenario.name(),
            row * seconds,
            (row + 1) * seconds,
            one.perSecond(),
            other.perSecond(),
            turns.ratio(
                client -> client.get(part).perSecond(),
                library -> library.get(ROWS - 1).perSecond()),
            one.cpuMicros(),
            other.cpuMicros());
      }
      out.flush();
    }

    private static Part mean(List<List<Part>> turns, int row) {
      List<Part> parts = turns.stream().map(turn -> turn.get(row)).toList();
      return new Part(
          parts.stream().mapToDouble(Part::perSecond).average().orElse(0),
          parts.stream().mapToDouble(Part::cpuMicros).average().orElse(0));
    }

    /** Runs one process and returns the parts of its time. */
    private List<Part> measure(boolean isClient, Scenario scenario)
        throws IOException, InterruptedException {
      List<Sample> samples = samples(isClient, scenario);
      if (samples.size() <= ROWS) throw new IOException("the process for requests ended early");
      failures += samples.get(ROWS).failures();
      double seconds = scenario.length().toMillis() / 1000.0 / ROWS;
      List<Part> parts = new ArrayList<>();
      for (int row = 0; row < ROWS; row++)
        parts.add(Part.between(samples.get(row), samples.get(row + 1), seconds));
      return parts;
    }

    private List<Sample> samples(boolean isClient, Scenario scenario)
        throws IOException, InterruptedException {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
      command.add(ClientLoad.class.getName());
      command.addAll(ClientLoad.arguments(isClient, scenario, ROWS));
      for (LoadedNode target : targets) command.add(target.node().toString());
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      List<Sample> samples = new ArrayList<>(List.of(new Sample(0, 0, 0)));
      try (BufferedReader lines = process.inputReader()) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          String[] counts = line.split(" ");
          long cpu = ProcessFigures.of(process.pid()).cpuMicros();
          samples.add(new Sample(Long.parseLong(counts[0]), Long.parseLong(counts[1]), cpu));
        }
      } finally {
        process.destroy();
        process.waitFor();
      }
      return samples;
    }
  }
}
