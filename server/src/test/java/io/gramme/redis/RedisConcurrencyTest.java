package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.process.WholeNode;
import io.gramme.request.consensus.Decision;
import io.gramme.request.coordination.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands whose requests are delayed, overtaken or refused on their way to a real node. */
@Tag("ports")
class RedisConcurrencyTest {

  private static WholeNode node;
  @AutoClose private static RunningRedisServer server;

  @AutoClose private final RedisConnection redis = server.connect();

  /** A client of another port, whose commands share no queue with those of {@link #redis}. */
  @AutoClose private final RedisConnection other = node.connectRedis();

  private final AtomicInteger held = new AtomicInteger();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    node = RunningRedisServer.startNode(folder);
    server = RunningRedisServer.with(node, "");
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @BeforeEach
  void empty() {
    server.interceptor = RunningRedisServer.NONE;
    assertThat(other.call("FLUSHDB")).isEqualTo("+OK");
  }

  /** The reply of a command that another one overtakes. */
  private String overtaken(String command, Runnable first) {
    CompletableFuture<Void> release = server.hold("s", held);
    redis.send(command);
    await().until(() -> held.get() == 1);
    first.run();
    release.complete(null);
    return redis.receive();
  }

  /** Runs a command of the other client before the first calls of a method. */
  private void before(String called, int times, Supplier<String> command) {
    server.interceptor =
        (method, key, request) ->
            method.equals(called) && held.getAndIncrement() < times
                ? CompletableFuture.runAsync(() -> other.call(command.get()))
                    .thenCompose(done -> request.get())
                : request.get();
  }

  @Test
  void keepsLogoutThatOvertakesExpire() {
    other.call("SET s old");
    assertThat(overtaken("EXPIRE s 999", () -> other.call("DEL s"))).isEqualTo(":0");
    assertThat(other.call("GET s")).isEqualTo("nil");
  }

  @Test
  void extendsValueThatOvertakesExpire() {
    other.call("SET s old");
    assertThat(overtaken("EXPIREAT s 4000000000", () -> other.call("SET s new"))).isEqualTo(":1");
    assertThat(other.calls("GET s", "EXPIRETIME s")).containsExactly("new", ":4000000000");
  }

  @Test
  void doesNotReviveValueThatExpiresWhileCommandWaits() {
    other.call("SET s old");
    Runnable expire =
        () -> {
          other.call("PEXPIRE s 50");
          await().until(() -> other.call("EXISTS s").equals(":0"));
        };
    assertThat(overtaken("EXPIRE s 999", expire)).isEqualTo(":0");
    assertThat(other.calls("GET s", "KEYS *")).containsExactly("nil", "*[]");
  }

  @Test
  void returnsSessionThatIsSetAfterLogout() {
    other.call("SET s old");
    assertThat(overtaken("SET s old", () -> other.call("DEL s"))).isEqualTo("+OK");
    assertThat(other.call("GET s")).isEqualTo("old");
  }

  @Test
  void runs64KeysOfOneConnectionAtOnceAndRepliesInOrder() {
    CompletableFuture<Void> release = server.hold("s", held);
    redis.send(
        IntStream.range(0, 100).mapToObj(i -> "INCRBY s" + i + " " + i).toArray(String[]::new));
    await().during(Duration.ofMillis(200)).until(() -> held.get() == 64);
    release.complete(null);
    assertThat(redis.receive(100))
        .isEqualTo(IntStream.range(0, 100).mapToObj(i -> ":" + i).toList());
  }

  @Test
  void joinsWaitingCommandsOfOneKeyInTheirOrder() {
    CompletableFuture<Void> release = server.hold("s", held);
    redis.send("SET s 1", "INCR s", "GET s", "APPEND s 0", "GETDEL s", "SET seen 1");
    await().until(() -> held.get() == 2);
    release.complete(null);
    assertThat(redis.receive(6)).containsExactly("+OK", ":2", "2", ":2", "20", "+OK");
    assertThat(held).hasValue(3);
  }

  @Test
  void letsNoCommandOvertakeLaterKeyOfLongCommandOrSelect() {
    String pairs =
        IntStream.range(0, 40).mapToObj(i -> " k" + i + " " + i).collect(Collectors.joining());
    assertThat(
            redis.calls(
                "MSET" + pairs,
                "GET k39",
                "SELECT 1",
                "GET k39",
                "SELECT 0",
                "RENAME k39 z",
                "GET k39"))
        .containsExactly("+OK", "39", "+OK", "nil", "+OK", "+OK", "nil");
  }

  @Test
  void neverRepeatsChangeWithUnknownOutcome() {
    server.interceptor =
        (method, key, request) -> request.get().thenApply(lost -> Decision.Refused.UNKNOWN);
    assertThat(redis.calls("INCR s", "INCR s", "INCR s"))
        .allMatch(it -> it.startsWith("-ERR outcome unknown"));
    assertThat(other.call("GET s")).isEqualTo("3");
  }

  @Test
  void saysTryAgainOnlyIfNothingHasChanged() {
    var refused =
        CompletableFuture.completedStage(new Decision.Refused(new Refusal.NoMajority("bob")));
    server.interceptor =
        (method, key, request) -> key.name().text().equals("s") ? refused : request.get();
    assertThat(redis.call("SET s 1")).startsWith("-TRYAGAIN");
    assertThat(redis.calls("MULTI", "SET s 1", "INCR s", "EXEC").get(3)).startsWith("-TRYAGAIN");
    assertThat(redis.call("MSET a 1 s 2"))
        .startsWith("-ERR outcome unknown: some keys may have changed");
    assertThat(other.call("MGET a s")).isEqualTo("*[1, nil]");
  }

  @Test
  void runsBlocksForOneKeyAndSimpleOnesForSeveral() {
    assertThat(redis.calls("MULTI", "INCR s", "HGET s a", "PING", "INCR s", "EXEC").get(5))
        .startsWith("*[:1, -WRONGTYPE")
        .endsWith("+PONG, :2]");
    assertThat(redis.calls("MULTI", "MSET a 1 b 2", "EXPIRE a 99", "DEL s c", "MGET b s a", "EXEC"))
        .containsExactly(
            "+OK", "+QUEUED", "+QUEUED", "+QUEUED", "+QUEUED", "*[+OK, :1, :1, *[2, nil, 1]]");
    assertThat(redis.calls("MULTI", "EXEC", "EXEC", "MULTI", "DEL a", "DISCARD", "EXISTS a a b c"))
        .containsExactly("+OK", "*[]", "-ERR EXEC without MULTI", "+OK", "+QUEUED", "+OK", ":3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INCRBY b 5", "SET b 1 NX", "LPUSH a 1", "GET", "RENAME a b"})
  void abortsBlockWithoutChange(String second) {
    assertThat(redis.calls("MULTI", "SET a 1", second, "EXEC").get(3)).startsWith("-EXECABORT");
    assertThat(redis.call("EXISTS a b")).isEqualTo(":0");
  }

  @Test
  void renamesWithTypeAndLifetime() {
    redis.calls("HSET a f 1", "EXPIREAT a 4000000000", "SET b old");
    assertThat(
            redis.calls(
                "RENAME a b", "EXISTS a", "HGET b f", "EXPIRETIME b", "RENAME b b", "RENAME a b"))
        .containsExactly("+OK", ":0", "1", ":4000000000", "+OK", "-ERR no such key");
  }

  @Test
  void renamesAgainWhenSourceChanges() {
    other.call("SET a old");
    before("deleteIf", 1, () -> "SET a new");
    assertThat(redis.calls("RENAME a b", "MGET a b")).containsExactly("+OK", "*[nil, new]");
  }

  @Test
  void keepsLogoutDuringRename() {
    other.call("SET a old");
    before("deleteIf", 1, () -> "DEL a");
    assertThat(redis.calls("RENAME a b", "MGET a b"))
        .containsExactly("-ERR no such key", "*[nil, nil]");
  }

  @Test
  void keepsTargetOfAnotherClientAfterLogoutDuringRename() {
    other.call("SET a old");
    before("deleteIf", 2, () -> held.get() == 1 ? "DEL a" : "SET b theirs");
    assertThat(redis.call("RENAME a b")).startsWith("-ERR outcome unknown");
    assertThat(redis.call("GET b")).isEqualTo("theirs");
  }

  @Test
  void admitsThatAFailedRenameHasOverwrittenItsTarget() {
    other.call("MSET a draft b page");
    before("deleteIf", 1, () -> "DEL a");
    assertThat(redis.call("RENAME a b")).startsWith("-ERR outcome unknown");
  }

  @Test
  void renamesAHashThatAnotherClientKeepsChanging() {
    other.call("HSET a n 0");
    var renamed = new CompletableFuture<String>();
    var increments =
        CompletableFuture.runAsync(() -> {
          while (!renamed.isDone()) {
            other.call("HINCRBY a n 1");
            held.incrementAndGet();
          }
        });
    await().until(() -> held.get() > 3);
    renamed.complete(redis.call("RENAME a b"));
    increments.join();
    assertThat(renamed).isCompletedWithValue("+OK");
    assertThat(
            redis.calls("HINCRBY a n 0", "HINCRBY b n 0").stream()
                .mapToInt(it -> Integer.parseInt(it.substring(1)))
                .sum())
        .isEqualTo(held.get());
  }

  @Test
  void endsRenameOfSourceThatKeepsChanging() {
    other.call("SET a 0");
    before("deleteIf", 99, () -> "INCR a");
    assertThat(redis.calls("RENAME a b", "GET a").toString())
        .contains("-ERR outcome unknown")
        .endsWith(" 8]");
  }

  @Test
  void scansByPatternAndType() {
    other.calls("MSET s:1 a s:2 b s; c t d \377\377 e", "SADD s:3 a");
    assertThat(
            other.calls(
                "KEYS s:*",
                "SCAN 0 MATCH s:[13] TYPE string COUNT 1",
                "KEYS *[23]",
                "KEYS t",
                "KEYS \377*",
                "DBSIZE"))
        .containsExactly(
            "*[s:1, s:2, s:3]", "*[0, *[s:1]]", "*[s:2, s:3]", "*[t]", "*[\377\377]", ":6");
  }

  @Test
  void keepsConnectionWithItsStateThroughRestartOfTheActorSystem() {
    RunningRedisServer first = RunningRedisServer.with(node, "");
    try (RedisConnection kept = first.connect()) {
      CompletableFuture<Void> release = first.hold("s", held);
      kept.send("SELECT 2", "INCR s", "MULTI", "INCR s");
      await().until(() -> held.get() == 1);
      first.http.beginRestart();
      await().until(() -> first.http.shared.inFlight().isEnding());
      release.complete(null);
      assertThat(kept.receive(4)).containsExactly("+OK", ":1", "+OK", "+QUEUED");
      try (RunningRedisServer next = first.next()) {
        assertThat(kept.call("EXEC")).isEqualTo("*[:2]");
        assertThat(next.http.shared.memory().taken()).isZero();
      }
    }
  }

  @Test
  void repliesToCommandsInFlightBeforeItStops() {
    try (RunningRedisServer ending =
            RunningRedisServer.with(node, "gramme.http.shutdown-timeout = 3s");
        RedisConnection busy = ending.connect()) {
      ending.hold("s", held);
      busy.send("INCR a", "INCR s");
      assertThat(busy.receive()).isEqualTo(":1");
      ending.http.system.terminate();
      assertThat(busy.receive()).startsWith("-ERR outcome unknown");
      assertThat(busy.isClosed()).isTrue();
    }
  }

  @Test
  void closesAfterItsRepliesWhileTheNodeLeaves() {
    CompletableFuture<Void> release = server.hold("s", held);
    redis.send("INCR s");
    await().until(() -> held.get() == 1);
    server.http.admin.setLeaving(true);
    try (RedisConnection later = server.connect()) {
      assertThat(later.isClosed()).isTrue();
      release.complete(null);
      assertThat(redis.receive()).isEqualTo(":1");
      assertThat(redis.isClosed()).isTrue();
    } finally {
      server.http.admin.setLeaving(false);
    }
  }
}
