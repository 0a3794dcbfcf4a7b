package io.gramme.bench;

import io.gramme.bench.http.Node;
import io.gramme.bench.http.NodeConsole;
import io.gramme.bench.http.OperationFailedException;
import io.gramme.bench.http.StoreClients;
import io.gramme.bench.options.CannotStartException;
import io.gramme.bench.options.NodeList;
import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Measures how long different replicas take to become equal. It loads keys, separates one of three
 * nodes by a simulated network partition, and writes some keys again. Then it ends the partition
 * and waits until this node has the same values as the others.
 *
 * <p>Exit codes: 0 if the replicas became equal, 1 if not, 2 if the measurement could not start.
 */
@Command(
    name = "measure-healing",
    mixinStandardHelpOptions = true,
    description = {
      "Loads keys into a development cluster of three nodes, separates the last one by a simulated",
      "network partition, and writes some keys again. Then ends the partition, and prints how long",
      "the replicas took to become equal and how much data they exchanged. To measure anti-entropy",
      "alone, start the nodes with -Dgramme.hints.bytes-limit=1."
    })
public final class MeasureHealing implements Callable<Integer> {

  private static final String BUCKET = "healing";
  private static final int VALUE_BYTES = 1024;
  private static final List<String> COSTS =
      List.of(
          "gramme_hints_delivered",
          "gramme_anti_entropy_sessions",
          "gramme_anti_entropy_keys_compared",
          "gramme_anti_entropy_keys_sent",
          "gramme_anti_entropy_bytes_sent");

  @Spec private CommandSpec spec;

  @Mixin private NodeList nodeList;

  @Option(names = "--keys", paramLabel = "N", description = "number of keys (default: 100000)")
  private int keys = 100_000;

  @Option(
      names = "--differing",
      paramLabel = "N",
      split = ",",
      description = "keys to write during a partition, one run each (default: 100,1000)")
  private List<Integer> differing = List.of(100, 1_000);

  @Option(
      names = {"--timeout", "--patience"}, // --patience is a deprecated alias
      paramLabel = "SECONDS",
      description = "for the replicas to become equal (default: ${DEFAULT-VALUE})")
  private int timeoutSeconds = 300;

  @Override
  public Integer call() throws CannotStartException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    List<Node> nodes = nodeList.all();
    if (nodes.size() != 3 || keys < 1)
      throw new ParameterException(
          spec.commandLine(), "three nodes and at least one key are required");
    nodeList.requireRunning();
    try (StoreClients all = new StoreClients(nodes);
        StoreClients connected = new StoreClients(nodes.subList(0, 2))) {
      return new Run(nodes, all, connected, out).measure();
    } catch (OperationFailedException e) {
      spec.commandLine().getErr().println(e.getMessage());
      return 1;
    }
  }

  /** One run of the command. */
  private final class Run {

    private final Problems failures = new Problems(5);
    private final Workers workers = new Workers(32, failures);
    private final List<NodeConsole> consoles;
    private final NodeConsole separated;
    private final StoreClients all;
    private final StoreClients connected;
    private final PrintWriter out;

    Run(List<Node> nodes, StoreClients all, StoreClients connected, PrintWriter out) {
      consoles = nodes.stream().map(NodeConsole::new).toList();
      separated = consoles.get(2);
      this.all = all;
      this.connected = connected;
      this.out = out;
    }

    int measure() throws OperationFailedException, InterruptedException {
      write(all, keys, "first");
      out.printf("%d keys of %d bytes are loaded%n%n", keys, VALUE_BYTES);
      out.printf("%9s %9s %9s", "differing", "equal", "seconds");
      for (String cost : COSTS) out.printf("  %s", cost.substring("gramme_".length()));
      out.println();
      boolean allEqual = true;
      for (int count : differing) allEqual &= heal(Math.min(count, keys));
      failures.first().forEach(failure -> out.println("failed: " + failure));
      out.flush();
      return allEqual && failures.count() == 0 ? 0 : 1;
    }

    private boolean heal(int count) throws OperationFailedException, InterruptedException {
      String first = consoles.get(0).name();
      String second = consoles.get(1).name();
      String third = separated.name();
      consoles.get(0).cutOff(third);
      consoles.get(1).cutOff(third);
      separated.cutOff(first, second);
      awaitUnreachable(third);
      write(connected, count, "without " + third + ", " + System.nanoTime());
      Map<String, Long> before = costs();
      for (NodeConsole console : consoles) console.cutOff();
      long healed = System.nanoTime();
      int equal = awaitEqual(count, healed);
      double seconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - healed) / 1000.0;
      Map<String, Long> after = costs();
      out.printf("%9d %9d %9.1f", count, equal, seconds);
      for (String cost : COSTS) {
        out.printf(
            "  %" + (cost.length() - "gramme_".length()) + "d", after.get(cost) - before.get(cost));
      }
      out.println();
      out.flush();
      return equal == count;
    }

    /** Otherwise the nodes would not detect that the separated node returns. */
    private void awaitUnreachable(String third)
        throws OperationFailedException, InterruptedException {
      for (NodeConsole console : consoles.subList(0, 2)) {
        while (console.reaches(third)) TimeUnit.MILLISECONDS.sleep(100);
      }
    }

    /** Compares the replicas directly, because a normal read would repair them. */
    private int awaitEqual(int count, long healedNanos)
        throws OperationFailedException, InterruptedException {
      long timeout = Duration.ofSeconds(timeoutSeconds).toNanos();
      int equal = 0;
      while (equal < count && System.nanoTime() - healedNanos < timeout) {
        String expected = consoles.get(0).replica(query(equal));
        if (expected.equals(separated.replica(query(equal)))) equal++;
        else TimeUnit.MILLISECONDS.sleep(20);
      }
      return equal;
    }

    private Map<String, Long> costs() throws OperationFailedException, InterruptedException {
      Map<String, Long> costs = new LinkedHashMap<>();
      for (String cost : COSTS) {
        long sum = 0;
        for (NodeConsole console : consoles) sum += console.figure(cost);
        costs.put(cost, sum);
      }
      return costs;
    }

    private void write(StoreClients clients, int count, String mark) throws InterruptedException {
      String value = "\"" + (mark + " ").repeat(VALUE_BYTES).substring(0, VALUE_BYTES - 2) + "\"";
      List<Integer> numbers = IntStream.range(0, count).boxed().toList();
      Bucket<String> bucket = clients.bucket(BucketName.of(BUCKET));
      workers.each(
          numbers,
          new Progress(Progress.Form.LINES, out, "write", count),
          number -> bucket.put(number.toString(), value));
    }

    private String query(int number) {
      return "type=default&bucket=" + BUCKET + "&key=" + number;
    }
  }
}
