package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.process.WholeNode;
import io.gramme.request.consensus.Decision;
import io.gramme.request.coordination.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What libraries rely on, although they read no error. */
@Tag("ports")
class RedisLibrariesTest {
  private static WholeNode node;
  @AutoClose private static RunningRedisServer server;

  @AutoClose private final RedisConnection redis = server.connect();
  @AutoClose private final RedisConnection other = node.connectRedis();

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

  private static String forKeys(int count, String form) {
    return IntStream.range(0, count)
        .mapToObj(i -> form.replace("#", "" + i))
        .collect(Collectors.joining());
  }

  private static long refusals(Reason reason) {
    return server.http.admin.refusedCommands().total(reason);
  }

  @Test
  void readsAndDeletesThousandsOfKeysInOneCommand() {
    String names = forKeys(2_100, " k#");
    assertThat(redis.call("MSET" + forKeys(2_100, " k# #"))).isEqualTo("+OK");
    assertThat(redis.call("MGET" + names + " none"))
        .isEqualTo("*[" + forKeys(2_100, "#, ") + "nil]");
    assertThat(redis.calls("DEL" + names + " k0", "DBSIZE")).containsExactly(":2100", ":0");
  }

  @Test
  void takesTheLargestResultOfAScanAsOneCommand() {
    assertThat(redis.call("EXISTS" + forKeys(4_096, " #" + "k".repeat(4_044)))).isEqualTo(":0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET a 1; DEL b",
        "SET a 1 NX; GET b",
        "SET a 1; EVAL return(1) 1 b",
        "MULTI; SET a 1; DEL b; EXEC",
        "MULTI; SET a 1; GET b; EXEC",
        "MULTI; EXPIRE b 9; SET a 1; DEL b; EXEC",
        "SET a 1; MULTI; DEL b; EXEC"
      })
  void beginsTheSecondKeyAfterTheFirstHasEnded(String commands) {
    List<String> events = new CopyOnWriteArrayList<>();
    Executor slowly = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);
    server.interceptor =
        (method, key, request) -> {
          events.add(key.name().text());
          return request.get().whenCompleteAsync((result, failure) -> events.add("end"), slowly);
        };
    redis.calls(commands.split("; "));
    assertThat(events).containsExactly("a", "end", "b", "end");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNWATCH", "RESET", "MULTI; DISCARD", "MULTI; EXEC"})
  void abortsOnlyTheBlockAfterARefusedWatch(String end) {
    assertThat(redis.calls("WATCH k", "EXEC", "MULTI", "UNWATCH", "INCR k", "EXEC").get(5))
        .startsWith("-EXECABORT");
    redis.calls(("WATCH k; " + end).split("; "));
    assertThat(redis.calls("MULTI", "INCR k", "EXEC")).endsWith("*[:1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"MULTI; SELECT 1", "CLIENT REPLY OFF", "AUTH HUGE", "SELECT HUGE"})
  void runsNothingAfterARefusedCommandThatWouldChangeItsMeaning(String commands) {
    String[] first = commands.replace("HUGE", "0".repeat(17 << 20)).split("; ");
    other.call("SET k 1");
    assertThat(redis.send(first).send("EXEC", "DEL k").receive(first.length))
        .last()
        .asString()
        .startsWith("-ERR");
    assertThat(redis.isClosed()).isTrue();
    assertThat(other.call("GET k")).isEqualTo("1");
  }

  @Test
  void admitsThatAFailedMsetHasSetOtherKeys() {
    assertThat(redis.call("MSET a 1 b " + "x".repeat(2 << 20))).startsWith("-ERR outcome unknown");
  }

  @Test
  void runsTheCommandsOfAClientThatClosesWithoutReading() {
    redis.send(forKeys(900, "SET k# 1;").split(";")).close();
    await().atMost(Duration.ofMinutes(1)).until(() -> other.call("DBSIZE").equals(":900"));
  }

  @Test
  void stopsAFlushWhoseClientHasGone() throws IOException {
    other.call("MSET" + forKeys(900, " k# 1"));
    server.queries = node.queries();
    AtomicInteger held = new AtomicInteger();
    CompletableFuture<Void> release = server.hold("k", held);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket
          .getOutputStream()
          .write("FLUSHDB\r\nSET last 1\r\n".getBytes(StandardCharsets.US_ASCII));
      await().until(() -> held.get() > 0);
      socket.setSoLinger(true, 0);
    }
    release.complete(null);
    await().until(() -> other.call("GET last").equals("1"));
    assertThat(held).hasValueLessThan(900);
  }

  @Test
  void namesAFullDisk() {
    server.interceptor =
        (method, key, request) ->
            CompletableFuture.completedStage(new Decision.Refused(new Refusal.FailedOnDisk()));
    assertThat(redis.call("SET k 1")).startsWith("-ERR outcome unknown: the disk of a replica");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          LPUSH k v                             | COMMAND
          MULTI; ZADD k INCR 1 a; EXEC          | COMMAND
          EVAL redis.call('llen','k') 1 k       | COMMAND
          EVAL redis.pcall('get','other') 1 k   | SEVERAL_KEYS
          EVAL return(1) 2 a b                  | SEVERAL_KEYS
          MULTI; INCR a; INCR b; EXEC           | SEVERAL_KEYS
          EVAL return(cjson.encode(1)) 1 k      | SCRIPT
          EVAL return(unpack({},1,1e6)) 1 k     | SCRIPT
          SCRIPT LOAD return(cjson.encode(1))   | SCRIPT
          SET k v EXAT 253402300800             | LIMIT
          EVALSHA 0 1 k; CLUSTER NODES; GET     |
          CLIENT MAINT_NOTIFICATIONS ON; EXEC   |
          """)
  void countsEachRefusalOnceUnlessRedisRefusesToo(String commands, Reason expected) {
    List<Long> before = Stream.of(Reason.values()).map(RedisLibrariesTest::refusals).toList();
    redis.calls(commands.split("; "));
    Iterator<Long> earlier = before.iterator();
    for (Reason each : Reason.values())
      assertThat(refusals(each) - earlier.next())
          .as("%s", each)
          .isEqualTo(each == expected ? 1 : 0);
  }
}
