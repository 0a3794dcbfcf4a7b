package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.Backoff;
import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Options;
import io.gramme.client.RemoteSet;
import io.gramme.client.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Programs with the Java client that each write a key, read it and replace what they have read:
 * with last-write-wins, with siblings, by a delete, and in a set.
 */
final class Overwrites implements AutoCloseable {

  private static final int KEYS = 8;

  /** Below the clock tolerance, so that a node still accepts an attempt that was given up. */
  private static final Duration ATTEMPT = Duration.ofMillis(700);

  /**
   * Nodes that have just started answer so many programs later than {@link #ATTEMPT}. Only the time
   * of the operation therefore ends its attempts, and the pauses let the nodes catch up.
   */
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(4), 100);

  private final GrammeClient client;
  private final String name;
  private final List<Bucket<String>> buckets;

  /** The bucket type {@code sets} must exist. */
  Overwrites(String name, List<NodeProcess> nodes) {
    String[] seeds = nodes.stream().map(node -> node.client().address()).toArray(String[]::new);
    Timeouts timeouts = new Timeouts(Duration.ofSeconds(2), ATTEMPT, Duration.ofSeconds(60));
    this.client = GrammeClient.connect(ClientSettings.of(seeds).with(timeouts).with(BACKOFF));
    this.name = name;
    Options repeating = Options.DEFAULTS.repeatingBlindWrites();
    this.buckets =
        List.of(
            client.bucket(name, Codec.text()).with(repeating),
            client.bucket(BucketName.of(name).inType("siblings"), Codec.text()).with(repeating));
  }

  /** Runs all programs at once, each on a thread of its own. */
  void run(String prefix) {
    List<Runnable> programs = new ArrayList<>();
    for (int number = 0; number < KEYS; number++) {
      String key = prefix + number;
      for (Bucket<String> bucket : buckets) {
        programs.add(() -> overwrite(bucket, key));
        programs.add(() -> delete(bucket, "deleted-" + key));
      }
      programs.add(() -> remove(set(key)));
    }
    CompletableFuture.allOf(
            programs.stream()
                .map(it -> CompletableFuture.runAsync(it, task -> new Thread(task).start()))
                .toArray(CompletableFuture[]::new))
        .join();
  }

  /** Asserts that no replica returns what the programs have replaced. */
  void assertReplaced(String prefix) {
    for (int number = 0; number < KEYS; number++) {
      String key = prefix + number;
      for (Bucket<String> bucket : buckets) {
        Bucket<String> all = bucket.with(Options.DEFAULTS.r(3));
        assertThat(all.get(key).siblings()).as(key).containsExactly("new");
        assertThat(all.get("deleted-" + key).siblings()).as("deleted-" + key).isEmpty();
      }
      assertThat(set(key).read().values()).as(key).containsExactly("new");
    }
  }

  /** The number of attempts that the client has repeated. */
  long retries() {
    return client.stats().retries();
  }

  private static void overwrite(Bucket<String> bucket, String key) {
    bucket.put(key, "old");
    bucket.put(key, "new", read(() -> bucket.get(key), it -> !it.isEmpty()).context());
  }

  private static void delete(Bucket<String> bucket, String key) {
    bucket.put(key, "old");
    bucket.delete(key, read(() -> bucket.get(key), it -> !it.isEmpty()).context());
  }

  private static void remove(RemoteSet set) {
    set.add("old");
    set.remove(read(set::read, it -> !it.values().isEmpty()), "old");
    set.add("new");
  }

  /** With a sloppy quorum, a read can miss the write before it. */
  private static <T> T read(Callable<T> reading, Predicate<T> hasValue) {
    return Waiting.that("a read returns the value").until(reading, hasValue);
  }

  private RemoteSet set(String key) {
    return client.set(BucketName.of(name).inType("sets"), key);
  }

  @Override
  public void close() {
    client.close();
  }
}
