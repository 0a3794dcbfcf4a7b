package io.gramme.bench.load;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The load of {@code scripts/bench --ill}. The script makes the member ill. */
@Command(
    name = "ill-bench",
    description = "Runs all scenarios at the same time, and logs each request.",
    mixinStandardHelpOptions = true)
public final class IllBench extends ScenarioCommand {
  @Option(
      names = "--run",
      paramLabel = "DIR",
      required = true,
      description = "receives the log; the load ends when it has the file \"end\"")
  private Path folder;

  @Override
  int run(Scenarios scenarios) throws IOException, InterruptedException {
    Preparation preparation = preparation(nodes());
    for (Scenario each : measured(scenarios)) preparation.prepare(each);
    ExecutorService threads = Executors.newCachedThreadPool();
    try (var requests =
        new PrintWriter(Files.newBufferedWriter(folder.resolve(LoggedRequest.FILE)))) {
      List<Callable<Measurement>> runs = new ArrayList<>();
      for (Scenario each : measured(scenarios)) runs.add(logged(each, requests)::measure);
      for (Future<Measurement> run : threads.invokeAll(runs))
        if (run.get().failed() > 0) log(run.get().scenario() + ": " + run.get().errors());
      return requests.checkError() ? 1 : 0;
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  private LoadRun logged(Scenario scenario, PrintWriter requests) {
    var outcomes =
        new Outcomes((nanos, hasFailed) ->
            requests.println(
                new LoggedRequest(
                        scenario.title(), hasFailed, System.currentTimeMillis(), nanos / 1_000)
                    .line()));
    return new LoadRun(
        nodes(), scenario, REQUEST_TIMEOUT, () -> Files.exists(folder.resolve("end")), outcomes);
  }
}
