package io.gramme.bench.failover;

import io.gramme.bench.http.Node;
import io.gramme.bench.options.CannotStartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Writes through one server while that server fails, and reads all acknowledged writes again. It
 * prints cells of a Markdown row: the acknowledged writes, the lost ones, and the longest times of
 * any client without an acknowledged write and without one that still exists. The fault remains.
 *
 * <p>Exit codes: 0 if it has measured, 1 if not, 2 for invalid arguments.
 */
@Command(name = "measure-failover", description = "A part of scripts/compare redis-failover.")
public final class MeasureFailover implements Callable<Integer> {

  private static final int CLIENTS = 8;
  private static final Duration BEFORE_FAULT = Duration.ofSeconds(5);

  @Spec private CommandSpec spec;

  @Parameters(arity = "3", description = "HTTP addresses of nodes, or with --sentinel of Redis")
  private List<String> addresses = new ArrayList<>();

  @Option(names = "--sentinel", description = "a Sentinel that monitors nothing yet")
  private List<String> sentinels = new ArrayList<>();

  @Option(names = "--down-after", description = "Sentinel's down-after-milliseconds")
  private long downAfterMillis = 30_000;

  @Option(names = "--wait", description = "sends WAIT 1 after each write")
  private boolean waits;

  @Option(names = "--fault", required = true, description = "kill or cut")
  private Fault fault = Fault.KILL;

  @Option(names = "--pid", required = true, description = "the process of the first server")
  private long pid;

  @Option(names = "--seconds", required = true, description = "time of writes after the fault")
  private long seconds;

  @Override
  public Integer call() throws CannotStartException, InterruptedException {
    ProcessHandle first =
        ProcessHandle.of(pid).orElseThrow(() -> new CannotStartException(pid + " does not run"));
    List<Node> nodes = addresses.stream().map(Node::parse).toList();
    ExecutorService pool = Executors.newFixedThreadPool(CLIENTS);
    try (Servers servers =
        sentinels.isEmpty() ? RingServers.of(nodes) : new SentinelServers(nodes.get(0))) {
      if (servers instanceof SentinelServers redis)
        redis.connect(
            nodes.subList(1, nodes.size()),
            sentinels.stream().map(Node::parse).toList(),
            Duration.ofMillis(downAfterMillis));
      spec.commandLine().getOut().println(measure(servers, first, pool));
      return 0;
    } catch (IOException | ExecutionException e) {
      spec.commandLine().getErr().println("Not measured: " + e.getMessage());
      return 1;
    } finally {
      pool.shutdownNow();
    }
  }

  private String measure(Servers servers, ProcessHandle first, ExecutorService pool)
      throws IOException, InterruptedException, ExecutionException {
    Node address = servers.addressAfter(0);
    AtomicBoolean isOver = new AtomicBoolean();
    String run = "failover:" + System.currentTimeMillis() + ":";
    List<Writer> writers =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> new Writer(servers, run + i + ":", waits))
            .toList();
    List<Future<WriteHistory>> writing =
        writers.stream().map(writer -> pool.submit(() -> writer.writeUntil(isOver::get))).toList();
    Thread.sleep(BEFORE_FAULT.toMillis());
    long faultNanos = System.nanoTime();
    if (fault == Fault.KILL) first.destroyForcibly();
    else servers.cutOffFirst();
    Thread.sleep(Duration.ofSeconds(seconds).toMillis());
    isOver.set(true);

    List<WriteHistory> histories = new ArrayList<>();
    for (Future<WriteHistory> each : writing) histories.add(each.get());
    requireFailover(writers, address, histories, faultNanos);
    List<Callable<Set<String>>> checks =
        IntStream.range(0, CLIENTS)
            .<Callable<Set<String>>>mapToObj(i -> () -> writers.get(i).findLost(histories.get(i)))
            .toList();
    Set<String> lost = new HashSet<>();
    for (Future<Set<String>> each : pool.invokeAll(checks)) lost.addAll(each.get());
    return cells(histories, lost, faultNanos);
  }

  /** A server that is cut off still has the writes that its successor lacks. */
  private static void requireFailover(
      List<Writer> writers, Node first, List<WriteHistory> histories, long faultNanos)
      throws IOException {
    for (WriteHistory history : histories)
      if (history.writes().stream().noneMatch(it -> it.acknowledgedNanos() - faultNanos < 0))
        throw new IOException("a client had no successful write before the fault");
    if (writers.stream().anyMatch(writer -> writer.server().equals(first)))
      throw new IOException("clients still use the failed server at the end");
  }

  private static String cells(List<WriteHistory> histories, Set<String> lost, long faultNanos) {
    return String.format(
        Locale.ROOT,
        "%d | %d | %.1f | %.1f",
        histories.stream().mapToInt(history -> history.writes().size()).sum(),
        lost.size(),
        longestGapSeconds(histories, Set.of(), faultNanos),
        longestGapSeconds(histories, lost, faultNanos));
  }

  private static double longestGapSeconds(
      List<WriteHistory> histories, Set<String> ignored, long faultNanos) {
    return histories.stream()
            .map(history -> history.without(ignored).longestGapAfter(faultNanos))
            .max(Comparator.naturalOrder())
            .orElseThrow()
            .toMillis()
        / 1000.0;
  }
}
