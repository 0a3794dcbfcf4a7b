package io.gramme.drill;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** The command behind {@code scripts/drill}. It performs runs, and prints those that fail. */
final class Drill {

  /** The seed of a world, and the steps to perform in it. */
  private record Task(long seed, Plan plan) {}

  private final Options options;
  private final PrintStream out;
  private final Coverage coverage = new Coverage();
  private final long startNanos = System.nanoTime();
  private final List<String> faults = new ArrayList<>();
  private final List<Task> replays;
  private int begun;
  private int steps;

  Drill(Options options, PrintStream out) {
    this.options = options;
    this.out = out;
    this.replays = options.replays().stream().map(Drill::replay).toList();
  }

  public static void main(String[] arguments) {
    if (List.of(arguments).contains("--help")) {
      System.out.print(Options.USAGE);
      return;
    }
    Drill drill;
    try {
      drill = new Drill(Options.parse(arguments), System.out);
    } catch (IllegalArgumentException e) {
      System.err.printf("%s%n%s", e.getMessage(), Options.USAGE);
      System.exit(2);
      return;
    }
    System.exit(drill.run().isEmpty() ? 0 : 1);
  }

  /** Returns the faults. */
  List<String> run() {
    options.coverageFile().ifPresent(coverage::load);
    Waiting.together(IntStream.range(0, options.worlds()).boxed().toList(), any -> work());
    double seconds = elapsed().toMillis() / 1000.0;
    out.printf(
        Locale.ROOT,
        "%d runs, %d steps, %.0f s (%.1f s a step), %d faults. Covered: %s.%n",
        begun,
        steps,
        seconds,
        seconds / Math.max(1, steps),
        faults.size(),
        coverage);
    if (options.covers() && !coverage.isComplete()) faults.add("covered only " + coverage);
    return faults;
  }

  private void work() {
    List<Host.Ports> ports = Host.Ports.reserve(2 * Site.HOSTS);
    for (Optional<Task> task = nextTask(); task.isPresent(); task = nextTask()) {
      long seed = task.get().seed();
      Plan plan = task.get().plan();
      Path folder = Folders.createIn(options.work(), "drill-" + seed + "-");
      Run run = new Run(seed, folder, ports);
      Coverage own = plan instanceof Generator generator ? generator.coverage() : coverage;
      run.perform(
          (world, done) -> isOver() ? Optional.empty() : plan.next(world, done),
          pair -> onPassed(own, pair));
      onEnded(seed, run, folder);
    }
  }

  private synchronized Optional<Task> nextTask() {
    int tasks = replays.isEmpty() ? options.seeds() : replays.size();
    if (begun == tasks || isOver()) return Optional.empty();
    int index = begun++;
    return Optional.of(replays.isEmpty() ? generated(options.seed(index)) : replays.get(index));
  }

  /** Without {@code --cover}, the steps depend on no other run. */
  private Task generated(long seed) {
    List<Kind> kinds =
        new ArrayList<>((options.covers() ? Subject.EVERYTHING : Subject.of(seed)).kinds);
    kinds.removeAll(options.omitted());
    Coverage guide = options.covers() ? coverage : new Coverage();
    return new Task(seed, new Generator(seed, guide, kinds, options.steps()));
  }

  private static Task replay(String text) {
    List<String> words = List.of(text.strip().split("\\s+"));
    return new Task(
        Long.parseLong(words.get(0)), Plan.of(words.stream().skip(1).map(Step::parse).toList()));
  }

  private void onPassed(Coverage guide, Coverage.Pair pair) {
    guide.add(pair);
    coverage.add(pair);
    options.coverageFile().ifPresent(coverage::save);
  }

  private synchronized void onEnded(long seed, Run run, Path folder) {
    steps += run.steps();
    faults.addAll(run.faults());
    if (options.traces() || !run.faults().isEmpty()) out.println(run.transcript());
    run.faults().forEach(fault -> out.println("seed " + seed + ": " + fault));
    if (run.faults().isEmpty()) {
      out.printf("seed %d: %d steps have passed%n", seed, run.steps());
      Folders.delete(folder);
    } else out.printf("seed %d: its files are in %s%n", seed, folder);
  }

  private boolean isOver() {
    return elapsed().compareTo(options.limit()) > 0 || options.covers() && coverage.isComplete();
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
