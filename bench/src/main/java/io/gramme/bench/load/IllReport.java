package io.gramme.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The results of {@code scripts/bench --ill} and {@code scripts/compare ill}. */
@Command(
    name = "ill-report",
    description = "Prints the requests that miss the SLA, for each phase of some runs.",
    mixinStandardHelpOptions = true)
public final class IllReport implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "DIR", arity = "1..5", description = "the folders of the runs")
  private List<Path> folders;

  @Option(names = "--plot", paramLabel = "DIR", description = "receives ill.svg")
  private Optional<Path> plot = Optional.empty();

  @Override
  public Integer call() throws IOException {
    List<PhasedRun> runs = new ArrayList<>();
    for (Path folder : folders) runs.add(PhasedRun.read(folder));
    for (PhasedRun run : runs) spec.commandLine().getOut().println(run.table());
    if (plot.isPresent()) new Plots(plot.get()).drawPhases(runs);
    return 0;
  }
}
