package io.gramme.bench.failover;

import io.gramme.bench.http.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A primary of Redis with its replicas and Sentinels. Those reach the primary through a relay, and
 * clients directly. Clients follow a failover within 50 ms, as if they had subscribed to it.
 */
final class SentinelServers implements Servers {

  private static final String GROUP = "measured";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(2);
  private static final long POLL_MILLIS = 50;

  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
  private final Relay relay;
  private volatile Node primary;

  /** Opens the relay of a primary. */
  SentinelServers(Node primary) throws IOException {
    this.primary = primary;
    this.relay = new Relay(primary);
  }

  /**
   * Connects new replicas and Sentinels with the primary, and waits until they can replace it.
   *
   * @param downAfter the time without a response after which Sentinel begins a failover
   */
  void connect(List<Node> replicas, List<Node> sentinels, Duration downAfter)
      throws IOException, InterruptedException {
    String host = relay.address().host();
    String port = Integer.toString(relay.address().port());
    for (Node replica : replicas) change(replica, "REPLICAOF", host, port);
    for (Node replica : replicas)
      await(
          replica + " has its copy",
          () -> call(replica, "INFO", "replication").get(0).contains("master_link_status:up"));
    String quorum = Integer.toString(sentinels.size() / 2 + 1);
    String millis = Long.toString(downAfter.toMillis());
    for (Node sentinel : sentinels) {
      change(sentinel, "SENTINEL", "MONITOR", GROUP, host, port, quorum);
      change(sentinel, "SENTINEL", "SET", GROUP, "down-after-milliseconds", millis);
    }
    for (Node sentinel : sentinels)
      await(
          sentinel + " has found all replicas and Sentinels",
          () ->
              count(sentinel, "REPLICAS", "master-link-status", "ok") == replicas.size()
                  && count(sentinel, "SENTINELS", "flags", "sentinel") == sentinels.size() - 1);
    var unused =
        poller.scheduleWithFixedDelay(
            () -> sentinels.forEach(this::follow), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public Node addressAfter(int failures) {
    return primary;
  }

  @Override
  public void cutOffFirst() {
    relay.cut();
  }

  @Override
  public void close() throws IOException {
    poller.shutdownNow();
    relay.close();
  }

  private void follow(Node sentinel) {
    try {
      List<String> reply = call(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", GROUP);
      Node named = Node.parse(String.join(":", reply));
      if (!named.equals(relay.address())) primary = named;
    } catch (IOException e) {
      // The next poll asks again.
    }
  }

  /** The number of servers in a list of a Sentinel whose field has a value. */
  private static long count(Node sentinel, String list, String field, String value)
      throws IOException {
    List<String> texts = call(sentinel, "SENTINEL", list, GROUP);
    return IntStream.range(1, texts.size())
        .filter(i -> texts.get(i - 1).equals(field) && texts.get(i).equals(value))
        .count();
  }

  private static void change(Node server, String... words) throws IOException {
    List<String> reply = call(server, words);
    if (!reply.equals(List.of("OK")))
      throw new IOException(server + " rejects " + String.join(" ", words) + ": " + reply);
  }

  private static List<String> call(Node server, String... words) throws IOException {
    try (var connection = new RedisConnection(server, TIMEOUT)) {
      return connection.call(words);
    }
  }

  private static void await(String state, Condition condition)
      throws IOException, InterruptedException {
    long endNanos = System.nanoTime() + SETUP_TIMEOUT.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() - endNanos > 0) throw new IOException("timeout until " + state);
      Thread.sleep(POLL_MILLIS);
    }
  }

  private interface Condition {
    boolean holds() throws IOException;
  }
}
