package io.gramme.bench;

import io.gramme.bench.failover.MeasureFailover;
import io.gramme.bench.failover.RelayCommand;
import io.gramme.bench.load.Bench;
import io.gramme.bench.load.Beside;
import io.gramme.bench.load.ContentionBench;
import io.gramme.bench.load.FeedBench;
import io.gramme.bench.load.IllBench;
import io.gramme.bench.load.IllReport;
import io.gramme.bench.load.PortBench;
import io.gramme.bench.load.VersusBench;
import io.gramme.bench.options.CannotStartException;
import io.gramme.bench.ringlab.RingLab;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * The measuring program. Its first argument names a command. Users run the commands by scripts, so
 * the help of each shows its own name, and not that of this program.
 */
public final class Measure {

  private static final Map<String, Supplier<Callable<Integer>>> COMMANDS =
      Map.ofEntries(
          Map.entry("bench", Bench::new),
          Map.entry("beside", Beside::new),
          Map.entry("contention-bench", ContentionBench::new),
          Map.entry("feed-bench", FeedBench::new),
          Map.entry("ill-bench", IllBench::new),
          Map.entry("ill-report", IllReport::new),
          Map.entry("load-orders", LoadOrders::new),
          Map.entry("measure-failover", MeasureFailover::new),
          Map.entry("port-bench", PortBench::new),
          Map.entry("relay", RelayCommand::new),
          Map.entry("ring-lab", RingLab::new),
          Map.entry("versus-bench", VersusBench::new));

  private Measure() {}

  /** Runs a command and exits with its code. */
  public static void main(String[] args) {
    if (args.length == 0 || !COMMANDS.containsKey(args[0])) {
      System.err.println(
          "The first argument must be one of " + COMMANDS.keySet().stream().sorted().toList());
      System.exit(CommandLine.ExitCode.USAGE);
    }
    System.exit(command(args[0]).execute(Arrays.copyOfRange(args, 1, args.length)));
  }

  /** Creates the command of this name. */
  public static CommandLine command(String name) {
    return new CommandLine(COMMANDS.get(name).get())
        .setOverwrittenOptionsAllowed(true)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionExceptionHandler((failure, command, parsed) -> {
          if (!(failure instanceof CannotStartException)) throw failure;
          command.getErr().println(failure.getMessage());
          return CommandLine.ExitCode.USAGE;
        });
  }
}
