package io.gramme.fuzz;

import io.gramme.bench.http.Node;
import io.gramme.bench.http.NodeConsole;
import io.gramme.bench.http.OperationFailedException;
import io.gramme.bench.options.Protocol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;

/**
 * Sends random requests to nodes, writes values between them, and reads these values back.
 *
 * @param nodes of one ring
 * @param protocol of the random requests, and of the writes
 * @param seed of all random numbers
 * @param requests the total number of requests
 * @param threads the number of sending threads
 * @param path a part of the paths of all HTTP requests; empty for any path
 */
public record FuzzRun(
    List<Node> nodes, Protocol protocol, long seed, long requests, int threads, String path) {

  /** A thread writes a value each time that the run has sent this number of requests. */
  private static final int WRITE_EVERY = 150;

  private static final int MAX_REFUSALS = 1_000;

  public FuzzRun {
    nodes = List.copyOf(nodes);
    if (nodes.isEmpty() || requests < 1 || threads < 1)
      throw new IllegalArgumentException("at least one node, request and thread");
    if (protocol != Protocol.HTTP && protocol != Protocol.PB)
      throw new IllegalArgumentException("the protocol must be http or pb");
    if (protocol == Protocol.PB && !path.isEmpty())
      throw new IllegalArgumentException("frames have no path");
    if (RequestCorpus.requestsTo(path).isEmpty())
      throw new IllegalArgumentException("no valid request has the path " + path);
  }

  /**
   * Performs the run.
   *
   * @param progress receives the number of sent requests from time to time
   * @throws IOException if a node does not respond at the beginning
   */
  public FuzzReport run(LongConsumer progress) throws IOException, InterruptedException {
    WrittenValues values = new WrittenValues(seed);
    WrittenValues.prepare(nodes.get(0));
    List<Node> ports = prepare();
    List<NodeHealth> before = NodeHealth.of(nodes);
    Counts counts = new Counts(progress);
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Future<?>> senders = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        Sender sender = sender(new SplittableRandom(seed * threads + i), counts);
        int first = i;
        senders.add(pool.submit(() -> send(sender, first, ports, values, counts)));
      }
      for (Future<?> sender : senders) sender.get();
      List<Integer> lost = lost(values, pool);
      List<String> faults = new ArrayList<>(NodeHealth.faults(before, NodeHealth.of(nodes)));
      faults.addAll(counts.faults());
      return new FuzzReport(
          counts.sent(), counts.answered(), counts.accepted(), values.writes(), lost, faults);
    } catch (ExecutionException e) {
      throw new IllegalStateException("a sender failed", e.getCause());
    } finally {
      pool.shutdownNow();
    }
  }

  /** Creates the bucket types of the requests. Returns the ports of the nodes for the protocol. */
  private List<Node> prepare() throws IOException, InterruptedException {
    NodeConsole console = new NodeConsole(nodes.get(0));
    try {
      for (String type : RequestCorpus.DATA_TYPES) console.createType("fuzz-" + type, type);
      if (protocol == Protocol.HTTP) return nodes;
      List<Node> ports = new ArrayList<>();
      for (Node node : nodes) ports.add(new NodeConsole(node).protocolBuffersPort());
      FrameSender.prepare(ports.get(0));
      return ports;
    } catch (OperationFailedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private List<Integer> lost(WrittenValues values, ExecutorService pool)
      throws InterruptedException, ExecutionException {
    List<Integer> lost = new ArrayList<>();
    List<Future<Integer>> reads = new ArrayList<>();
    for (int number : values.acknowledged())
      reads.add(pool.submit(() -> values.isUnchanged(nodes, number) ? -1 : number));
    for (Future<Integer> read : reads) if (read.get() >= 0) lost.add(read.get());
    return lost;
  }

  private Sender sender(SplittableRandom random, Counts counts) {
    return switch (protocol) {
      case HTTP -> new HttpSender(random, path, counts);
      case PB -> new FrameSender(random, counts);
      case REDIS, REDIS_SERVER, CASSANDRA, ETCD ->
          throw new IllegalStateException("no sender for " + protocol);
    };
  }

  /** Visits the ports in turn, from the first one. Ends early if none accepts connections. */
  private void send(
      Sender sender, int first, List<Node> ports, WrittenValues values, Counts counts) {
    int refusals = 0;
    for (int i = first;
        counts.sent() < requests && counts.canContinue() && refusals < MAX_REFUSALS;
        i++) {
      Node port = ports.get(i % ports.size());
      try {
        if (values.begun() * WRITE_EVERY <= counts.sent()) values.write(port, protocol);
      } catch (IOException e) {
        counts.addFault("a valid write to " + port + " failed: " + e);
      }
      try {
        sender.visit(port);
        refusals = 0;
      } catch (IOException e) {
        // The report shows a node that has ended.
        refusals++;
      }
    }
    sender.finish();
  }
}
