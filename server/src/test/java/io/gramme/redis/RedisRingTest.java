package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.cli.CommandRun;
import io.gramme.cli.LocalRing;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis clients at a ring of five with three replicas. The fifth member has no Redis port. */
@Tag("ports")
class RedisRingTest {

  @TempDir private static Path folder;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder.resolve("ring"), 5, 16, 3);
    try (RedisConnection redis = ring.connectRedis(0)) {
      assertThat(redis.call("GET k")).contains("types create redis gramme_consistent=true");
      ring.createType("redis", "'gramme_consistent':true");
      awaitAllKeys(redis, "first");
    }
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  private static String[] forAllKeys(String pattern) {
    return IntStream.range(0, 64)
        .mapToObj(i -> pattern.replace("#", "k" + i))
        .toArray(String[]::new);
  }

  private static void awaitAllKeys(RedisConnection redis, String value) {
    LocalRing.until(
        () -> redis.calls(forAllKeys("SET # " + value)).stream().allMatch("+OK"::equals));
  }

  @Test
  void returnsEachNumberOnceTo48ClientsAtThreeNodes() throws Exception {
    List<Callable<List<String>>> clients = new ArrayList<>();
    for (int i = 0; i < 48; i++) {
      int member = i % 3;
      clients.add(() -> {
        try (RedisConnection redis = ring.connectRedis(member)) {
          return Stream.generate(() -> redis.call("INCR hot")).limit(20).toList();
        }
      });
    }
    ExecutorService threads = Executors.newFixedThreadPool(clients.size());
    List<String> numbers = new ArrayList<>();
    for (Future<List<String>> each : threads.invokeAll(clients)) numbers.addAll(each.get());
    threads.shutdown();
    assertThat(numbers)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.rangeClosed(1, 960).mapToObj(i -> ":" + i).toList());
  }

  @Test
  void servesAllKeysWhileOneMemberIsDown() throws Exception {
    try (RedisConnection redis = ring.connectRedis(0)) {
      awaitAllKeys(redis, "1");
      ring.stop(3);
      assertThat(redis.calls(forAllKeys("INCR #"))).containsOnly(":2");
      LocalRing.until(() -> redis.call("KEYS k6?").equals("*[k60, k61, k62, k63]"));
    } finally {
      ring.start(3);
      ring.awaitSettled();
    }
  }

  @Test
  void scanContinuesAtAnyNodeWhileAMemberLeavesAndReturns() throws Exception {
    List<String> names = IntStream.range(0, 450).mapToObj(i -> "walked:" + i).toList();
    try (RedisConnection redis = ring.connectRedis(0)) {
      String values = " " + String.join(" 1 ", names) + " 1 walked:gone 1";
      LocalRing.until(() -> redis.call("MSET" + values).equals("+OK"));
      assertThat(redis.call("DEL walked:gone")).isEqualTo(":1");
      LocalRing.until(() -> !redis.call("SCAN 0").startsWith("*[0,"));
    }
    List<String> found = new ArrayList<>();
    String cursor = "0";
    int pages = 0;
    do {
      try (RedisConnection redis = ring.connectRedis(pages % 3)) {
        if (pages == 1) ring.stop(3);
        List<String> page =
            List.of(redis.call("SCAN " + cursor + " MATCH walked:*").split("[*\\[\\], ]+"));
        assertThat(page).hasSizeLessThanOrEqualTo(102).first().isEqualTo("");
        cursor = page.get(1);
        found.addAll(page.subList(2, page.size()));
      } finally {
        if (pages++ == 1) ring.start(3);
      }
    } while (!cursor.equals("0"));
    ring.awaitSettled();
    assertThat(found).containsExactlyInAnyOrderElementsOf(names);
  }

  @Test
  void closesThePortOfNodeThatIsCutOffAndOpensItAgain() throws Exception {
    try (RedisConnection majority = ring.connectRedis(0);
        RedisConnection minority = ring.connectRedis(1)) {
      awaitAllKeys(majority, "old");
      assertThat(minority.call("GET k1")).isEqualTo("old");
      ring.separate(1, 0, 2, 3, 4);
      assertThat(minority.isClosed()).isTrue();
      // The operating system frees the port only when the thread that accepts has woken up.
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() ->
              assertThatThrownBy(() -> ring.connectRedis(1).close())
                  .hasCauseInstanceOf(ConnectException.class));
      awaitAllKeys(majority, "new");
    } finally {
      ring.separate(1);
      ring.awaitSettled();
    }
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(() -> read(1, "GET k1").equals("new"));
  }

  /** The node returns errors until it closes its port. */
  @Test
  void returnsNoOldValueOnTheSideOfMinority() throws Exception {
    try (RedisConnection majority = ring.connectRedis(0);
        RedisConnection minority = ring.connectRedis(2)) {
      awaitAllKeys(majority, "old");
      ring.separate(2, 0, 1, 3, 4);
      awaitAllKeys(majority, "new");
      try {
        assertThat(minority.calls(forAllKeys("GET #"))).allMatch(it -> it.startsWith("-TRYAGAIN"));
      } catch (UncheckedIOException closed) {
        assertThat(minority.isClosed()).isTrue();
      }
    } finally {
      ring.separate(2);
      ring.awaitSettled();
    }
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(() -> read(2, "GET k1").equals("new"));
  }

  private static String read(int member, String command) {
    try (RedisConnection redis = ring.connectRedis(member)) {
      return redis.call(command);
    }
  }

  @Test
  void sharesKeysWithHttpFeedsExportsAndBackups() throws Exception {
    String bucket = "/types/redis/buckets/db7";
    ring.configure(bucket, "'gramme_changes':true,'gramme_expires_in':9999");
    LocalRing.until(() -> ring.get(bucket + "/changes").isDone());
    String feed =
        bucket + "/changes?cursor=" + ring.read(bucket + "/changes").path("cursor").asText();
    try (RedisConnection redis = ring.connectRedis(0)) {
      ring.change(LocalRing.put(bucket + "/keys/visits", "41"));
      assertThat(
              redis.calls(
                  "SELECT 7", "INCR visits", "HSET cart tea 2", "ZADD hits 1.5 a", "TTL visits"))
          .startsWith("+OK", ":42", ":1", ":1")
          .last()
          .asString()
          .matches(":99..");
    }
    assertThat(ring.get(bucket + "/keys/visits").text()).isEqualTo("42");
    assertThat(ring.get(bucket + "/keys/cart").header("content-type"))
        .contains("application/vnd.gramme.redis-hash");
    LocalRing.until(() -> ring.get(feed).text().contains("\"cart\""));

    String file = folder.resolve("export.jsonl").toString();
    run(ring, "export", "-o", file);
    ring.backUp(Instant.now());
    LocalRing copy = LocalRing.create(folder.resolve("copy"), 1, 8, 1);
    try (RedisConnection redis = copy.connectRedis(0)) {
      run(copy, "import", file, "--state", folder.resolve("state").toString());
      assertThat(redis.calls("SELECT 7", "HGETALL cart", "GET visits", "ZSCORE hits a", "TTL hits"))
          .containsExactly("+OK", "*[tea, 2]", "42", "1.5", ":-1");
      copy = copy.createAgain();
      run(copy, "restore", "--into", copy.address(), "--from", ring.backups().toString());
      try (RedisConnection restored = copy.connectRedis(0)) {
        // The replicas of a restored ring enrol before they vote.
        restored.call("SELECT 7");
        LocalRing.until(() -> !restored.call("HGETALL cart").startsWith("-TRYAGAIN"));
        assertThat(restored.call("HGETALL cart")).isEqualTo("*[tea, 2]");
        LocalRing.until(() -> restored.call("ZSCORE hits a").equals("1.5"));
      }
    } finally {
      copy.stop();
    }
  }

  private static void run(LocalRing at, String... words) {
    CommandRun run = CommandRun.at(at.address(), "", words);
    assertThat(run.exit()).as("%s", run).isZero();
  }
}
