package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class LoadRunTest {

  private static final int STALL_MILLIS = 600;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final String DEFAULTS =
      """
      defaults {
        title = "", protocol = http, warmup = 0s, length = 500ms, rate = 0, connections = 4, keys = 100, theta = 0
        value-bytes = 100, elements = 0, added = 1, consistent = false, reads = 0.5
        entries = 0, results = 0, queries = 0, json = false, declared = false, batch = 0, values = false
        absent = 0, read-query = "", write = put, write-query = "", properties {}
      }
      scenarios.it {}
      """;

  private final CountDownLatch never = new CountDownLatch(1);

  @Test
  void countsEachSuccessfulResponseOnce() throws Exception {
    try (FakeNode node = FakeNode.holding(100)) {
      Measurement it = run(node, Map.of("absent", "0.5", "warmup", "0s"));
      assertThat(it.errors()).isEmpty();
      assertThat(it.all().count()).isPositive().isLessThanOrEqualTo(node.requests());
      assertThat(it.reads().count() + it.writes().count()).isEqualTo(it.all().count());
      assertThat(node.lines()).anyMatch(line -> line.startsWith("GET /buckets/bench-100/keys/a"));
    }
  }

  @Test
  void excludesWarmup() throws Exception {
    FakeNode.Manner busyAtFirst =
        (number, line) -> number <= 3 ? FakeNode.status("503 Busy") : FakeNode.well(line, 100);
    try (FakeNode node = new FakeNode(busyAtFirst)) {
      Measurement it = run(node, Map.of("connections", "1", "warmup", "3s"));
      assertThat(it.errors()).isEmpty();
      assertThat(it.all().count()).isLessThanOrEqualTo(node.requests() - 3);
    }
  }

  @Test
  void stallCountsForAllRequestsDueDuringIt() throws Exception {
    FakeNode.Manner stallOnce =
        (number, line) -> {
          if (number == 100) never.await(STALL_MILLIS, TimeUnit.MILLISECONDS);
          return FakeNode.well(line, 100);
        };
    try (FakeNode node = new FakeNode(stallOnce)) {
      Measurement it =
          run(node, Map.of("rate", "200", "length", "2s", "connections", "1", "warmup", "0s"));
      // Three tenths of all requests start during the stall. The slowest twentieth waits for most
      // of it.
      assertThat(it.all().p95()).isGreaterThan(STALL_MILLIS * .6);
      assertThat(it.all().p99()).isGreaterThan(STALL_MILLIS * .8);
    }
  }

  @Test
  void countsRequestsThatWereNeverSent() throws Exception {
    try (FakeNode node = new FakeNode((number, line) -> stuck())) {
      Scenario scenario =
          scenario(Map.of("rate", "100", "length", "1s", "connections", "1", "warmup", "0s"));
      Duration timeout = Duration.ofMillis(300);
      Measurement it =
          new LoadRun(List.of(node.target()), scenario, timeout, () -> false).measure();
      assertThat(it.errors()).containsKeys("timed out", "never sent");
      assertThat(it.failed()).isGreaterThanOrEqualTo(100);
      assertThat(it.all().count()).isGreaterThanOrEqualTo(100);
      assertThat(it.all().max()).isGreaterThan(500);
    }
  }

  @Test
  void countsUnexpectedStatusAsError() throws Exception {
    try (FakeNode node = new FakeNode((number, line) -> FakeNode.status("503 Busy"))) {
      Measurement it = run(node, Map.of());
      assertThat(it.errors()).containsOnlyKeys("503");
      assertThat(it.failed()).isEqualTo(it.all().count());
    }
  }

  @Test
  void countsWrongLengthAsError() throws Exception {
    try (FakeNode node = FakeNode.holding(99)) {
      assertThat(run(node, Map.of("reads", "1")).errors()).containsOnlyKeys("wrong length");
    }
  }

  @Test
  void reopensBrokenConnection() throws Exception {
    FakeNode.Manner hangUp = (number, line) -> number % 3 == 0 ? "" : FakeNode.well(line, 100);
    try (FakeNode node = new FakeNode(hangUp)) {
      Measurement it = run(node, Map.of("length", "1s"));
      assertThat(it.errors()).containsOnlyKeys("broken connection");
      assertThat(it.all().count()).isGreaterThan(12);
    }
  }

  @Test
  void countsInvalidResponseAsError() throws Exception {
    try (FakeNode node = new FakeNode((number, line) -> "HTTP/1.0 what\r\n\r\n")) {
      assertThat(run(node, Map.of()).errors()).containsOnlyKeys("malformed answer");
    }
  }

  @Test
  void endsEarlyOnRequest() throws Exception {
    try (FakeNode node = FakeNode.holding(100)) {
      Scenario scenario = scenario(Map.of("length", "1h", "rate", "10"));
      LoadRun run = new LoadRun(List.of(node.target()), scenario, TIMEOUT, () -> true);
      assertThat(run.measure().seconds()).isLessThan(3600);
    }
  }

  @Test
  void connectsToAllNodes() throws Exception {
    try (FakeNode ann = FakeNode.holding(100);
        FakeNode bob = FakeNode.holding(100)) {
      List<LoadedNode> nodes = List.of(ann.target(), bob.target());
      new LoadRun(nodes, scenario(Map.of("rate", "200")), TIMEOUT, () -> false).measure();
      assertThat(ann.requests()).isPositive();
      assertThat(bob.requests()).isPositive();
    }
  }

  @Test
  void transfersLargeValues() throws Exception {
    try (FakeNode node = FakeNode.holding(1 << 20)) {
      Measurement it = run(node, Map.of("value-bytes", "1MiB", "length", "1s"));
      assertThat(it.errors()).isEmpty();
      assertThat(it.reads().count()).isPositive();
      assertThat(it.writes().count()).isPositive();
    }
  }

  @Test
  void preparationRepeatsFailedWrites() throws Exception {
    FakeNode.Manner busyAtFirst =
        (number, line) -> number <= 20 ? FakeNode.status("503 Busy") : FakeNode.well(line, 100);
    try (FakeNode node = new FakeNode(busyAtFirst)) {
      Preparation preparation = new Preparation(List.of(node.target()), TIMEOUT, false);
      preparation.prepare(scenario(Map.of()));
      assertThat(node.lines())
          .hasSize(100)
          .contains("PUT /buckets/bench-100/keys/k0 HTTP/1.1")
          .contains("PUT /buckets/bench-100/keys/k99 HTTP/1.1");
      assertThat(preparation.missing(scenario(Map.of()))).isZero();
      assertThat(preparation.missing(scenario(Map.of("keys", "130")))).isEqualTo(30);
    }
  }

  private String stuck() throws InterruptedException {
    never.await();
    return "";
  }

  private static Measurement run(FakeNode node, Map<String, String> fields)
      throws IOException, InterruptedException {
    return new LoadRun(List.of(node.target()), scenario(fields), TIMEOUT, () -> false).measure();
  }

  private static Scenario scenario(Map<String, String> fields) {
    return Scenarios.of(DEFAULTS).with(fields).named("it").get(0);
  }
}
