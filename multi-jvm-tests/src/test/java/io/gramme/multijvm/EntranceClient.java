package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A client that writes new keys, deletes its oldest ones and counts, and records what the ring has
 * acknowledged. Only {@link #awaitMore} and {@link #stopDeleting} may be called before {@link
 * #close}.
 */
final class EntranceClient implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final int KEYS_PER_READ = 100;

  private final String name;
  private final Entrance entrance;
  private final List<String> sent = new ArrayList<>();
  private final Deque<List<String>> stored = new ArrayDeque<>();
  private final List<String> deleted = new ArrayList<>();
  private final AtomicInteger successes = new AtomicInteger();
  private final Repetition thread;
  private volatile String lastFailure = "none";
  private volatile boolean deletes = true;
  private int steps;
  private long sentIncrements;
  private long acknowledgedIncrements;

  EntranceClient(Entrance entrance) {
    this.name = entrance.getClass().getSimpleName();
    this.entrance = entrance;
    this.thread = new Repetition(this::step);
  }

  private Duration step() {
    List<String> keys =
        IntStream.range(0, entrance.keysAtOnce()).mapToObj(i -> name + (sent.size() + i)).toList();
    sent.addAll(keys);
    if (succeeds(() -> entrance.put(keys))) {
      stored.add(keys);
      successes.incrementAndGet();
    }
    if (++steps % 2 == 0 && deletes && !stored.isEmpty()) {
      List<String> oldest = stored.remove();
      if (succeeds(() -> entrance.delete(oldest))) deleted.addAll(oldest);
    }
    if (entrance instanceof Entrance.Port port) {
      sentIncrements++;
      if (succeeds(() -> port.increment(name))) acknowledgedIncrements++;
    }
    return PAUSE.multipliedBy(1 + entrance.keysAtOnce() / 5);
  }

  private boolean succeeds(Callable<Boolean> request) {
    try {
      return request.call();
    } catch (Exception e) {
      lastFailure = e.toString();
      return false;
    }
  }

  /** A key is no longer checked as written once its delete is sent, even if that fails. */
  void stopDeleting() {
    deletes = false;
  }

  /** Waits for more acknowledged requests with new keys. */
  void awaitMore(int count) {
    int enough = successes.get() + count;
    Waiting.that(name + " has more writes acknowledged")
        .untilAsserted(
            () -> assertThat(successes).as(lastFailure).hasValueGreaterThanOrEqualTo(enough));
  }

  /** The acknowledged writes, deletes and increments whose effect a ring lacks. */
  List<String> missingAt(StoreClient node) {
    assertThat(deleted).as("deletes of %s", name).isNotEmpty();
    Set<String> found = keysAt(node);
    List<String> missing = new ArrayList<>();
    for (List<String> keys : stored)
      for (String key : keys) if (!found.contains(key)) missing.add("write of " + key);
    for (String key : deleted) if (found.contains(key)) missing.add("delete of " + key);
    if (entrance instanceof Entrance.Port) {
      long count = countAt(node);
      assertThat(acknowledgedIncrements).as("increments of %s", name).isPositive();
      assertThat(count).as("count of %s", name).isLessThanOrEqualTo(sentIncrements);
      if (count < acknowledgedIncrements) missing.add("increments of " + name);
    }
    return missing;
  }

  long countAt(StoreClient node) {
    return entrance instanceof Entrance.Port port ? port.count(node, name) : 0;
  }

  /** Those of its keys that a ring has, acknowledged or not. */
  Set<String> keysAt(StoreClient node) {
    Set<String> found = new TreeSet<>();
    for (int from = 0; from < sent.size(); from += KEYS_PER_READ) {
      String keys =
          sent.subList(from, Math.min(sent.size(), from + KEYS_PER_READ)).stream()
              .collect(Collectors.joining("\",\"", "{\"get\":[\"", "\"]}"));
      for (JsonNode result : read(node, keys)) {
        String key = result.required("key").asText();
        if (result.required("status").asInt() == 404) continue;
        assertThat(result.required("siblings").toString()).contains(key);
        found.add(key);
      }
    }
    return found;
  }

  private JsonNode read(StoreClient node, String batch) {
    String path = entrance.bucket() + "/batch";
    return Waiting.that(node.address() + " reads the keys of " + name)
        .until(
            () -> FeedBucket.parse(node.post(path, batch)).required("results"),
            all ->
                all.valueStream()
                    .allMatch(it -> Set.of(200, 404).contains(it.path("status").asInt())));
  }

  boolean writesOrders() {
    return entrance.bucket().endsWith(Entrance.ORDERS.name());
  }

  /** Waits for the step in progress. */
  @Override
  public void close() {
    thread.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
