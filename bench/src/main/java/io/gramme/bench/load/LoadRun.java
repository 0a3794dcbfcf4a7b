package io.gramme.bench.load;

import io.gramme.bench.process.ProcessFigures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/** One run of a scenario: a warm-up, then the measurement. Used once. */
final class LoadRun {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final List<LoadedNode> targets;
  private final Scenario scenario;
  private final Duration requestTimeout;
  private final BooleanSupplier mustEnd;
  private final Outcomes outcomes;
  private final Histogram reads = Outcomes.latencies();
  private final Histogram writes = Outcomes.latencies();
  private final SortedMap<String, Long> errors = new TreeMap<>();
  private long served;
  private final List<Measurement.Second> timeline = new ArrayList<>();

  /**
   * Creates a run.
   *
   * @param targets the nodes, at least one
   * @param scenario the load
   * @param requestTimeout the longest time of a request
   * @param mustEnd checked once per second; true ends the measurement early
   */
  LoadRun(
      List<LoadedNode> targets,
      Scenario scenario,
      Duration requestTimeout,
      BooleanSupplier mustEnd) {
    this(targets, scenario, requestTimeout, mustEnd, new Outcomes());
  }

  /** Creates a run that counts its requests in the given outcomes. */
  LoadRun(
      List<LoadedNode> targets,
      Scenario scenario,
      Duration requestTimeout,
      BooleanSupplier mustEnd,
      Outcomes outcomes) {
    this.outcomes = outcomes;
    this.targets = targets;
    this.scenario = scenario;
    this.requestTimeout = requestTimeout;
    this.mustEnd = mustEnd;
  }

  /**
   * Runs the scenario on another thread and waits for its end.
   *
   * @throws IOException if a node is unreachable at the beginning
   */
  Measurement measure() throws IOException, InterruptedException {
    ArrivalSchedule schedule =
        scenario.isOpen()
            ? ArrivalSchedule.open(scenario.rate(), System.nanoTime())
            : ArrivalSchedule.closed();
    RequestSequence work = new RequestSequence.Mix(scenario, System.nanoTime());
    try (var loop =
        new EventLoop(targets, scenario, requestTimeout.toNanos(), work, schedule, outcomes)) {
      FutureTask<Void> running =
          new FutureTask<>(() -> {
            loop.run();
            return null;
          });
      new Thread(running, "load").start();
      try {
        return measure(loop, running);
      } finally {
        loop.stop();
        ended(running, Duration.ofDays(1));
      }
    }
  }

  private Measurement measure(EventLoop loop, FutureTask<Void> running)
      throws IOException, InterruptedException {
    ended(running, scenario.warmup());
    outcomes.take();
    List<ProcessFigures> nodesBefore = nodeFigures();
    ProcessFigures ownBefore = ownFigures();
    long began = System.nanoTime();
    long end = began + scenario.length().toNanos();
    for (long next = began + SECOND; !ended(running, until(Math.min(next, end))); next += SECOND) {
      sample(began);
      if (next >= end || mustEnd.getAsBoolean()) break;
    }
    loop.stop();
    ended(running, requestTimeout.multipliedBy(2));
    sample(began);
    double seconds = (System.nanoTime() - began) / (double) SECOND;
    Histogram all = Measurement.sum(reads, writes);
    double operations = Math.max(1, served);
    List<ProcessFigures> nodesAfter = nodeFigures();
    double own = ownFigures().cpuMicros() - ownBefore.cpuMicros();
    return new Measurement(
        scenario.name(),
        scenario.title(),
        seconds,
        served / seconds,
        Latency.of(all),
        Latency.of(reads),
        Latency.of(writes),
        errors,
        (cpu(nodesAfter) - cpu(nodesBefore)) / operations,
        nodesAfter.stream().map(ProcessFigures::residentBytes).toList(),
        own / operations,
        own / (seconds * 1e6),
        List.copyOf(timeline),
        Measurement.curve(all));
  }

  private void sample(long began) {
    Outcomes.Interval interval = outcomes.take();
    reads.add(interval.reads());
    writes.add(interval.writes());
    served += interval.successes();
    interval.errors().forEach((error, count) -> errors.merge(error, count, Long::sum));
    double end = (System.nanoTime() - began) / (double) SECOND;
    var second = Measurement.Second.of(end, interval);
    if (second.all().count() > 0) timeline.add(second);
  }

  private static Duration until(long nanoTime) {
    return Duration.ofNanos(Math.max(1, nanoTime - System.nanoTime()));
  }

  /** Waits for the end of the loop, up to a timeout. Returns whether it has ended. */
  private static boolean ended(FutureTask<Void> running, Duration wait)
      throws IOException, InterruptedException {
    try {
      running.get(wait.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException broken) throw broken;
      throw new CompletionException(e.getCause());
    }
  }

  private List<ProcessFigures> nodeFigures() {
    return targets.stream().map(target -> ProcessFigures.of(target.pid())).toList();
  }

  private static ProcessFigures ownFigures() {
    return ProcessFigures.of(ProcessHandle.current().pid());
  }

  private static long cpu(List<ProcessFigures> figures) {
    return figures.stream().mapToLong(ProcessFigures::cpuMicros).sum();
  }
}
