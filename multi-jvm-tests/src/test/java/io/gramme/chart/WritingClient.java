package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Writes and reads new keys through the ready pods, with default quorums and without repeats. Every
 * second key is consistent.
 */
final class WritingClient {
  private final Release ring;
  private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private volatile String avoided = "";
  private int next;

  WritingClient(Release ring) {
    this.ring = ring;
    Lab.run(ring.command("types create names gramme_consistent=true"));
    // The replicas of the first consistent type enrol.
    Lab.until(
        "the ring has no problem", () -> Lab.attempt(ring.command("status --cluster")).exit() == 0);
    thread.scheduleWithFixedDelay(this::writeAndRead, 0, 200, TimeUnit.MILLISECONDS);
    awaitWrites();
  }

  private void writeAndRead() {
    String path = (next++ % 2 == 0 ? "" : "/types/names") + "/buckets/b/keys/" + next;
    try {
      HttpResponse<String> response = send("PUT", path, path);
      if (response.statusCode() == 204) {
        acknowledged.add(path);
        response = send("GET", path, "");
      }
      if (!response.body().equals(path))
        failures.add(Instant.now() + " " + response + " " + response.body());
    } catch (RuntimeException e) {
      failures.add(Instant.now() + " " + path + " " + e);
    }
  }

  private HttpResponse<String> send(String method, String path, String body) {
    List<Lab.Target> ready = ring.ready().stream().filter(it -> !it.pod().equals(avoided)).toList();
    if (ready.isEmpty()) throw new IllegalStateException("no pod is ready");
    return ring.send(
        ready.get(ThreadLocalRandom.current().nextInt(ready.size())), method, path, body);
  }

  /** Sends no request to a pod during some work. */
  void avoid(String pod, Runnable work) {
    avoided = pod;
    awaitWrites();
    work.run();
    avoided = "";
  }

  String firstKey() {
    return acknowledged.element();
  }

  void awaitWrites() {
    int before = acknowledged.size();
    Lab.until("the ring accepts writes", () -> acknowledged.size() >= before + 10);
  }

  void assertNoFailureDuring(Runnable work) {
    awaitWrites();
    int before = failures.size();
    work.run();
    awaitWrites();
    assertThat(failures.stream().skip(before)).isEmpty();
  }

  /** Ends the writes, and reads each one that was acknowledged. */
  String finish() {
    assertThat(MoreExecutors.shutdownAndAwaitTermination(thread, Duration.ofMinutes(3))).isTrue();
    Lab.Target pod = ring.ready().get(0);
    assertThat(
            acknowledged.parallelStream()
                .filter(path -> !ring.send(pod, "GET", path, "").body().equals(path)))
        .as("lost writes")
        .isEmpty();
    return "all " + acknowledged.size() + " acknowledged writes are read";
  }

  @Override
  public String toString() {
    return acknowledged.size() + " writes and " + failures.size() + " failures so far";
  }
}
