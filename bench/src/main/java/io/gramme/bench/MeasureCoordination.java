package io.gramme.bench;

import io.gramme.bench.http.Login;
import io.gramme.bench.options.CannotStartException;
import io.gramme.bench.options.NodeList;
import io.gramme.client.Bucket;
import io.gramme.client.ClientSettings;
import io.gramme.client.ClientStats;
import io.gramme.client.Codec;
import io.gramme.client.Coordination;
import io.gramme.client.GrammeClient;
import io.gramme.client.GrammeException;
import io.gramme.client.Hedging;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Compares server-driven and client-driven coordination, like table 2 of the Dynamo paper (§6.4):
 * the mean and the 99.9th percentile of reads and writes, in a Markdown table. The two alternate,
 * so that both use equally warm servers.
 *
 * <p>Exit codes: 0 for success, 1 if operations failed, 2 if the measurement could not start.
 */
@Command(
    name = "measure-coordination",
    mixinStandardHelpOptions = true,
    description = {
      "Reads and writes keys of a running cluster, alternately with server-driven and"
          + " client-driven",
      "coordination, and prints the mean and the 99.9th percentile of both. It overwrites the keys"
          + " of",
      "the bucket \"coordination\" and does not delete them."
    })
public final class MeasureCoordination implements Callable<Integer> {

  private static final String BUCKET = "coordination";
  private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(10);

  @Spec private CommandSpec spec;

  @Mixin private NodeList nodeList;

  @Option(names = "--seconds", description = "of each round (default: ${DEFAULT-VALUE})")
  private int seconds = 20;

  @Option(names = "--rounds", description = "measured rounds of each (default: ${DEFAULT-VALUE})")
  private int rounds = 3;

  @Option(names = "--keys", description = "used with equal frequency (default: ${DEFAULT-VALUE})")
  private int keys = 10_000;

  @Option(names = "--size", description = "of a value, bytes (default: ${DEFAULT-VALUE})")
  private int size = 1024;

  @Option(names = "--threads", description = "operations in flight (default: ${DEFAULT-VALUE})")
  private int threads = 8;

  @Option(names = "--hedge", description = "hedge slow reads (default: ${DEFAULT-VALUE})")
  private boolean hedge;

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    if (seconds < 1 || rounds < 1 || keys < 1 || size < 1 || threads < 1)
      throw new ParameterException(spec.commandLine(), "all numbers must be at least 1");
    try (Measured servers = measured(Coordination.SERVER_DRIVEN);
        Measured client = measured(Coordination.CLIENT_DRIVEN)) {
      if (client.client.refreshRing().join() == 0)
        throw new CannotStartException("no node returns the ring; is the cluster running?");
      for (int round = 0; round <= rounds; round++) {
        for (Measured each : List.of(servers, client)) {
          each.run();
          if (round == 0) each.reset();
        }
      }
      out.println(
          "| | read mean ms | read p99.9 ms | write mean ms | write p99.9 ms | ops/s | failed |");
      out.println("|---|---|---|---|---|---|---|");
      servers.print(out, "server-driven");
      client.print(out, "client-driven");
      out.flush();
      return servers.failed.sum() + client.failed.sum() == 0 ? 0 : 1;
    }
  }

  private Measured measured(Coordination coordination) {
    try {
      Login login = Login.in(System.getenv());
      String[] urls = nodeList.all().stream().map(login::url).toArray(String[]::new);
      ClientSettings settings =
          login
              .added(ClientSettings.of(urls))
              .with(coordination)
              .with(hedge ? Hedging.ADAPTIVE : Hedging.OFF);
      return new Measured(GrammeClient.connect(settings));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** A client with one kind of coordination, and its results. */
  private final class Measured implements AutoCloseable {

    private final GrammeClient client;
    private final Bucket<byte[]> bucket;
    private final Histogram reads = new ConcurrentHistogram(MAX_MICROS, 3);
    private final Histogram writes = new ConcurrentHistogram(MAX_MICROS, 3);
    private final LongAdder failed = new LongAdder();

    Measured(GrammeClient client) {
      this.client = client;
      this.bucket = client.bucket(BUCKET, Codec.bytes());
    }

    void reset() {
      reads.reset();
      writes.reset();
      failed.reset();
    }

    /** One round: every thread reads and writes alternately until the time has passed. */
    void run() throws Exception {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      ExecutorService workers = Executors.newFixedThreadPool(threads);
      try {
        List<Future<?>> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) running.add(workers.submit(() -> work(end)));
        for (Future<?> each : running) each.get();
      } finally {
        workers.shutdownNow();
      }
    }

    private void work(long end) {
      Random random = new Random();
      byte[] value = new byte[size];
      while (System.nanoTime() < end) {
        String key = "k" + random.nextInt(keys);
        timed(reads, () -> bucket.get(key));
        timed(writes, () -> bucket.put(key, value));
      }
    }

    private void timed(Histogram times, Runnable operation) {
      long begun = System.nanoTime();
      try {
        operation.run();
      } catch (GrammeException e) {
        failed.increment();
      }
      long took = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begun);
      times.recordValue(Math.min(took, MAX_MICROS));
    }

    void print(PrintWriter out, String name) {
      double rate = (reads.getTotalCount() + writes.getTotalCount()) / ((double) rounds * seconds);
      out.printf(
          Locale.ROOT,
          "| %s | %.2f | %.2f | %.2f | %.2f | %.0f | %d |%n",
          name,
          reads.getMean() / 1000,
          reads.getValueAtPercentile(99.9) / 1000.0,
          writes.getMean() / 1000,
          writes.getValueAtPercentile(99.9) / 1000.0,
          rate,
          failed.sum());
      ClientStats stats = client.stats();
      spec.commandLine().getErr().println(name + ": " + stats);
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
