package io.gramme.bench.failover;

import io.gramme.bench.failover.WriteHistory.Write;
import io.gramme.bench.http.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A client that sets new keys to their names, and later reads them. It keeps its connection after
 * an error reply, as the clients of frameworks do. Not thread-safe.
 */
final class Writer {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(2);

  /** It limits the rate, so that the lost writes of both stores are comparable. */
  private static final long PAUSE_MILLIS = 10;

  private final Servers servers;
  private final String prefix;
  private final boolean waits;
  private int failures;
  private int attempts;

  /**
   * @param prefix the beginning of its keys, which no other writer has
   * @param waits whether a write counts only after {@code WAIT 1} has confirmed a replica
   */
  Writer(Servers servers, String prefix, boolean waits) {
    this.servers = servers;
    this.prefix = prefix;
    this.waits = waits;
  }

  /** The server of its next command. */
  Node server() {
    return servers.addressAfter(failures);
  }

  WriteHistory writeUntil(BooleanSupplier isOver) throws InterruptedException {
    List<Write> writes = new ArrayList<>();
    repeatUntil(
        isOver,
        connection -> {
          String key = prefix + attempts++;
          if (isAcknowledged(connection, key)) writes.add(new Write(key, System.nanoTime()));
          Thread.sleep(PAUSE_MILLIS);
        });
    return new WriteHistory(writes, System.nanoTime());
  }

  /**
   * Returns the keys that the store lacks. An error is no proof of a loss, so that read is
   * repeated.
   *
   * @throws IOException if some keys remain unreadable
   */
  Set<String> findLost(WriteHistory history) throws IOException, InterruptedException {
    List<String> unread = new ArrayList<>(history.writes().stream().map(Write::key).toList());
    Set<String> lost = new HashSet<>();
    long endNanos = System.nanoTime() + CHECK_TIMEOUT.toNanos();
    repeatUntil(
        () -> unread.isEmpty() || System.nanoTime() - endNanos > 0,
        connection -> {
          String key = unread.get(unread.size() - 1);
          List<String> reply = connection.call("GET", key);
          if (!reply.isEmpty() && reply.get(0).startsWith("-")) Thread.sleep(PAUSE_MILLIS);
          else if (!reply.equals(List.of(unread.remove(unread.size() - 1)))) lost.add(key);
        });
    if (!unread.isEmpty()) throw new IOException(unread.size() + " keys cannot be read");
    return lost;
  }

  private boolean isAcknowledged(RedisConnection connection, String key) throws IOException {
    if (!connection.call("SET", key, key).equals(List.of("OK"))) return false;
    return !waits || connection.call("WAIT", "1", "1000").get(0).matches("[1-9]");
  }

  private void repeatUntil(BooleanSupplier isOver, Step step) throws InterruptedException {
    while (!isOver.getAsBoolean()) {
      Node server = server();
      try (var connection = new RedisConnection(server, TIMEOUT)) {
        while (!isOver.getAsBoolean() && server.equals(server())) step.run(connection);
      } catch (IOException e) {
        failures++;
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  private interface Step {
    void run(RedisConnection connection) throws IOException, InterruptedException;
  }
}
