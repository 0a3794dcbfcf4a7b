package io.gramme.soak;

import io.gramme.soak.check.Verdict;
import io.gramme.soak.history.HistoryFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command of {@code scripts/soak}, which stops the nodes afterwards. */
@Command(
    name = "scripts/soak",
    sortOptions = false,
    description = {
      "Runs five nodes of the last build under seeded faults: pauses, kills, losses of power,"
          + " failed syncs, partitions, lost disks, leaves, replacements and joins. Records each request, and judges the"
          + " history.",
      ""
    },
    footer = {
      "",
      "Each run has a new directory in target/soak. It keeps the history and, unless the run"
          + " passes, the logs and data of the nodes. GRAMME_DEV_HTTP_PORT, GRAMME_DEV_ARTERY_PORT"
          + " and GRAMME_JVM_OPTIONS apply as for scripts/dev-cluster.",
      "",
      "Exit codes: 0 passed; 1 a violation, a ring that does not heal, or too few successful"
          + " requests; 2 wrong option or unreadable history."
    })
public final class Soak implements Callable<Integer> {

  private static final int MAX_MINUTES = 120;
  private static final int MAX_RATE = 1_000;

  @Spec private CommandSpec spec;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "of faults and requests (default: ${DEFAULT-VALUE})")
  private long seed = 1;

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description =
          "of faults and healing; 4 or more include every kind of fault (default:"
              + " ${DEFAULT-VALUE})")
  private int minutes = 4;

  @Option(
      names = "--rate",
      paramLabel = "R",
      description = "most requests per second during faults (default: ${DEFAULT-VALUE})")
  private int rate = 100;

  @Option(
      names = "--check",
      paramLabel = "FILE",
      description = "judge the history of an earlier run, and start no node")
  private Path recorded;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "print this text")
  private boolean isHelp;

  @Option(names = "--dev-cluster", hidden = true)
  private Path script;

  @Option(names = "--dir", hidden = true)
  private Path directory;

  @Option(names = "--port", hidden = true, defaultValue = "${env:GRAMME_DEV_HTTP_PORT:-8098}")
  private int firstPort;

  /** Runs the command and exits with its code. */
  public static void main(String[] args) {
    // A command of dev-cluster that continued could start a node after the others have stopped.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    System.exit(new CommandLine(new Soak()).execute(args));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    return judge(recorded != null ? recorded : run());
  }

  private Path run() throws IOException, InterruptedException {
    requireWithin("--minutes", minutes, MAX_MINUTES);
    requireWithin("--rate", rate, MAX_RATE);
    Path file = Files.createDirectories(directory).resolve("history.jsonl");
    print("history       " + file);
    Path library = Machine.compileLibrary(script.getParent().getParent(), directory);
    DevCluster cluster =
        new DevCluster(
            script, directory.resolve("cluster"), directory.resolve("dev-cluster.log"), library);
    try (HistoryFile history = new HistoryFile(file)) {
      SoakRun.Options options = new SoakRun.Options(seed, minutes, rate);
      new SoakRun(options, cluster, new Nodes(firstPort), history, this::print).run();
    }
    return file;
  }

  private int judge(Path file) {
    try {
      Verdict verdict = new Verdict(HistoryFile.read(file));
      verdict.summary().forEach(this::print);
      return verdict.hasPassed() ? 0 : 1;
    } catch (IOException e) {
      String reason = Files.exists(file) ? e.getMessage() : "it does not exist";
      spec.commandLine().getErr().println(file + " cannot be read: " + reason);
      return 2;
    }
  }

  private void requireWithin(String option, int value, int maximum) {
    if (value < 1 || value > maximum)
      throw new ParameterException(
          spec.commandLine(), option + " accepts 1 to " + maximum + ", not " + value);
  }

  private void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }
}
