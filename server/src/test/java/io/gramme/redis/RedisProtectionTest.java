package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.api.limits.RequestsInFlight;
import io.gramme.cli.TestCertificates;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.process.WholeNode;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.service.bulk.Range;
import io.gramme.service.query.Queries;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The handshakes, users and limits of the Redis port. The secret of shop is pohs. */
@Tag("security")
class RedisProtectionTest {

  private static final String MIB = "x".repeat(1 << 20);
  private static final int WIDE_REPLIES = 1_000;
  private static final GrantScope DB0 = GrantScope.of(new Bucket("redis", Blob.utf8("db0")));

  private static WholeNode node;
  private static SSLContext tls;
  @AutoClose private static RunningRedisServer server;

  @AutoClose private final RedisConnection redis = server.connect();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    node = RunningRedisServer.startNode(folder);
    tls = TestCertificates.shared().client();
    server =
        RunningRedisServer.with(
            node,
            TestCertificates.shared().ofNode("ann")
                + "\ngramme.http.bytes-in-flight-limit = 8 MiB");
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @AfterEach
  void freesAllMemory() {
    redis.close();
    server.interceptor = RunningRedisServer.NONE;
    server.http.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.OFF);
    await()
        .until(() ->
            server.http.shared.memory().taken() == 0 && server.http.shared.inFlight().count() == 0);
  }

  private static RedisConnection enforced(Set<Permission> permissions) {
    server.http.access.add("shop", DB0, permissions);
    server.http.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    return new RedisConnection(server.port(), tls);
  }

  /**
   * The list of this server lacks the key, as it does after a delete that a minority has accepted.
   */
  @Test
  void flushSucceedsOnlyAfterHiddenKeysAreDeleted() {
    try (RunningRedisServer server = RunningRedisServer.with(node, "");
        RedisConnection redis = server.connect()) {
      redis.call("SET hidden 1");
      server.http.bulk.unconfirmed = start -> Optional.empty();
      assertThat(redis.call("FLUSHDB")).startsWith("-");
      var hidden = List.of(RangeEntry.omitted(Blob.utf8("hidden")));
      server.http.bulk.unconfirmed =
          start ->
              Optional.of(new Range(20, start.partition() == 19 ? hidden : List.of(), Blob.EMPTY));
      assertThat(redis.calls("FLUSHDB", "EXISTS hidden")).containsExactly("+OK", ":0");
    }
  }

  @Test
  void greetsInBothVersionsAndSurvivesUnknownCommands() {
    assertThat(
            redis
                .calls(
                    "HGETALL none",
                    "HELLO 3 SETNAME me",
                    "HGETALL none",
                    "CLIENT GETNAME",
                    "RESET",
                    "HGETALL none")
                .toString())
        .startsWith("[*[], %[server, redis, version, 7.0.0, proto, :3")
        .endsWith("role, master, modules, *[]], %[], me, +RESET, *[]]");
    assertThat(redis.call("HELLO 4")).startsWith("-NOPROTO");
    assertThat(redis.call("INFO"))
        .contains("redis_version:7.0.0\r\n", "loading:0", "role:master", "gramme_version:");
    assertThat(redis.call("CLIENT MAINT_NOTIFICATIONS on")).startsWith("-ERR unknown subcommand");
    assertThat(redis.call("LPUSH a b"))
        .startsWith("-ERR unknown command 'LPUSH', Gramme has no lists");
    assertThat(redis.call("NOPE a"))
        .isEqualTo("-ERR unknown command 'NOPE', with args beginning with: 'a' ");
    assertThat(redis.sendBytes("PING\r\n").receive()).isEqualTo("+PONG");
    assertThat(redis.send("QUIT", "PING").receive()).isEqualTo("+OK");
    assertThat(redis.isClosed()).isTrue();
  }

  @Test
  void servesKeysOnlyFromConsistentType() {
    server.http.buckets.changeType("redis", Map.of("gramme_consistent", false));
    try {
      assertThat(redis.call("SET plain 1")).contains("created without gramme_consistent=true");
      assertThat(redis.calls("MULTI", "PING", "EXEC")).endsWith("*[+PONG]");
    } finally {
      server.http.buckets.changeType("redis", Map.of("gramme_consistent", true));
    }
    assertThat(redis.call("GET plain")).isEqualTo("nil");
  }

  @Test
  void runsNoCommandInTheBodyOfHttpRequest() {
    redis.sendBytes("POST / HTTP/1.1\r\n\r\n*2\r\n$4\r\nINCR\r\n$3\r\nweb\r\n");
    assertThat(redis.receive()).startsWith("-ERR Protocol error");
    assertThat(redis.isClosed()).isTrue();
    try (RedisConnection other = server.connect()) {
      assertThat(other.call("GET web")).isEqualTo("nil");
    }
  }

  @Test
  void servesOnlyAfterTlsAndLoginAndChecksEachCommandAgain() {
    try (RedisConnection shop = enforced(Set.of(Permission.GET, Permission.PUT))) {
      long refusals = server.http.shared.audit().refusalsInLastHour();
      assertThat(redis.calls("AUTH shop pohs", "GET k")).allMatch(it -> it.contains("rediss://"));
      assertThat(shop.calls("GET k", "HELLO 3", "LPUSH k v", "SET k " + MIB))
          .allMatch(it -> it.startsWith("-NOAUTH"));
      assertThat(server.http.shared.audit().refusalsInLastHour() - refusals).isEqualTo(6);
      assertThat(shop.calls("HELLO 3 AUTH shop pohs", "SET tls " + MIB, "GET tls"))
          .endsWith("+OK", MIB);
      assertThat(shop.calls("SELECT 1", "GET k").get(1)).startsWith("-NOPERM").contains("db1");
      server.http.access.remove("shop");
      assertThat(shop.call("PING")).startsWith("-NOAUTH");
    }
  }

  @Test
  void logsInDefaultUserAndClosesAfterThirdWrongLogin() {
    server.http.access.add("default", DB0, Set.of());
    try (RedisConnection shop = enforced(Set.of())) {
      assertThat(shop.calls("AUTH tluafed", "PING")).containsExactly("+OK", "+PONG");
      assertThat(shop.calls("AUTH a", "PING").get(1)).startsWith("-NOAUTH");
      assertThat(shop.send("AUTH shop b", "HELLO 3 AUTH shop c", "AUTH shop pohs").receive(2))
          .allMatch(it -> it.startsWith("-WRONGPASS"));
      assertThat(shop.isClosed()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET g, GET",
    "MGET g h, GET",
    "TTL g, GET",
    "SET g 1, PUT",
    "SET g 1 GET, GET PUT",
    "INCR g, GET PUT",
    "GETEX g EX 99, GET PUT",
    "EXPIRE g 99, PUT",
    "HSET h a b, PUT",
    "DEL g h, DELETE",
    "GETDEL g, GET DELETE",
    "RENAME g h, PUT DELETE",
    "SCAN 0, INDEX",
    "KEYS *, INDEX",
    "DBSIZE, INDEX",
    "FLUSHDB, INDEX DELETE"
  })
  void needsExactlyItsGrants(String command, String names) {
    Set<Permission> needs =
        Arrays.stream(names.split(" ")).map(Permission::valueOf).collect(Collectors.toSet());
    try (RedisConnection shop = enforced(needs)) {
      assertThat(shop.calls("AUTH shop pohs", command).get(1)).doesNotStartWith("-NO");
      for (Permission missing : needs) {
        server.http.access.remove("shop");
        server.http.access.add(
            "shop",
            DB0,
            EnumSet.complementOf(
                EnumSet.of(missing, Permission.OBSERVE, Permission.OPERATE, Permission.SECURE)));
        assertThat(shop.call(command)).startsWith("-NOPERM");
        assertThat(shop.calls("MULTI", command, "EXEC").get(2)).startsWith("-EXECABORT");
      }
    } finally {
      server.http.access.remove("shop");
    }
  }

  @Test
  void rejectsWhatExceedsLimitAndStaysOpen() {
    String keys = IntStream.range(0, 2_000).mapToObj(i -> " k" + i).collect(Collectors.joining());
    assertThat(redis.calls("GET ", "GET " + "k".repeat(4_097)))
        .containsOnly("-ERR a key has 1 to 4096 bytes");
    assertThat(redis.call("SELECT 256")).isEqualTo("-ERR DB index is out of range");

    assertThat(redis.call("CLIENT SETNAME " + "n".repeat(1_025))).contains("at most 1024 bytes");
    assertThat(redis.call("KEYS " + "?".repeat(256))).startsWith("-ERR").contains("255");
    assertThat(redis.call("SET big x" + MIB)).contains("max-value-bytes");
    assertThat(redis.call("SET big " + MIB.repeat(8))).contains("have at most 8388608 bytes");
    assertThat(redis.call("EXISTS" + keys)).isEqualTo(":0");

    assertThat(redis.call("MSET big " + MIB + " large " + MIB)).isEqualTo("+OK");
    assertThat(redis.call("MGET" + " big large".repeat(9)))
        .contains("a reply has at most 16777216");
    redis.send("MULTI").send(Collections.nCopies(16, "SET big " + MIB).toArray(String[]::new));
    assertThat(redis.send("EXEC").receive(18).get(17)).startsWith("-EXECABORT");
  }

  @Test
  void closesAfterALoginThatItCannotCheck() {
    assertThat(redis.call("AUTH shop " + "s".repeat(4_093))).contains("at most 4096 bytes");
    assertThatThrownBy(() -> redis.call("PING")).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void limitsNamesOfScanButNotTheirCount() {
    AtomicInteger next = new AtomicInteger(1_000_000);
    server.queries =
        page -> {
          if (page.after().isStart()) next.set(1_000_000);
          var entries =
              Stream.generate(() -> TermEntry.ofKey(Blob.utf8("k" + next.getAndIncrement())))
                  .limit(1_000)
                  .toList();
          return CompletableFuture.supplyAsync(
              () -> new Queries.Page(entries, next.get() > 1_100_000));
        };
    assertThat(redis.call("KEYS *")).contains("100000 names", "longer prefix");
    assertThat(redis.call("DBSIZE")).isEqualTo(":101000");
    server.queries = server.http.queries;
  }

  @Test
  void limitsTheBytesAndTheTimeOfScan() {
    try (RunningRedisServer hasty =
            RunningRedisServer.with(
                node, "gramme.http { max-timeout = 1s, default-timeout = 1s }");
        RedisConnection client = hasty.connect()) {
      AtomicInteger next = new AtomicInteger(1_000_000);
      hasty.queries = endlessKeys(next, 1, "");
      assertThat(client.call("KEYS *x")).startsWith("-TRYAGAIN the scan has not ended in time");
      server.queries = endlessKeys(next, 1_000, "x".repeat(4_000));
      next.set(1_000_000);
      assertThat(redis.call("KEYS *")).contains("16777216 bytes", "longer prefix");
      assertThat(next.get() - 1_000_000).isLessThan(10_000);
    } finally {
      server.queries = server.http.queries;
    }
  }

  private static Queries endlessKeys(AtomicInteger next, int perPage, String suffix) {
    return page ->
        CompletableFuture.supplyAsync(
            () ->
                new Queries.Page(
                    Stream.generate(() -> Blob.utf8("k" + next.getAndIncrement() + suffix))
                        .limit(perPage)
                        .map(TermEntry::ofKey)
                        .toList(),
                    false),
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS));
  }

  @Test
  void servesOthersWhileOneClientAnnouncesAllMemory() {
    redis.sendBytes("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$7000000\r\n");
    await().until(() -> server.http.shared.memory().requests().taken() > 7_000_000);
    try (RedisConnection same = server.connect();
        RedisConnection other = new RedisConnection(server.port(), "127.0.0.2")) {
      String set = "SET room " + "x".repeat(500_000);
      assertThat(same.call(set)).startsWith("-TRYAGAIN overloaded");
      assertThat(same.call("SET room small")).isEqualTo("+OK");
      assertThat(other.call(set)).isEqualTo("+OK");
    }
  }

  @Test
  void servesOthersWhileOneClientReadsNothing() {
    redis.call("SET unread " + MIB.substring(500_000));
    redis.send(Collections.nCopies(300, "GET unread").toArray(String[]::new));
    await().until(() -> server.http.shared.memory().responses().taken() > 8 << 20);
    try (RedisConnection other = new RedisConnection(server.port(), "127.0.0.2")) {
      assertThat(other.call("STRLEN unread")).isEqualTo(":548576");
      assertThat(other.call("GET unread").length()).isEqualTo(548_576);
    }
  }

  /**
   * Fills the buffers of both sockets with replies, and then sends numbered commands, without a
   * read. The buffers for commands take less than 64 MiB.
   */
  private static void sendBeforeReading(RedisConnection client, int count, String padding) {
    assertThat(client.call("SET wide " + MIB.substring(0, 64 << 10))).isEqualTo("+OK");
    client.send(Collections.nCopies(WIDE_REPLIES, "GET wide").toArray(String[]::new));
    for (int from = 0; from < count; from += 1_000)
      client.send(
          IntStream.range(from, from + 1_000)
              .mapToObj(i -> "ECHO " + i + padding)
              .toArray(String[]::new));
    for (int i = 0; i < WIDE_REPLIES; i++)
      assertThat(client.receive().length()).isEqualTo(64 << 10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repliesToLongPipelineOfClientThatReadsAfterItsLastCommand(boolean isEncrypted) {
    String padding = "x".repeat(100);
    try (RedisConnection client =
        isEncrypted ? new RedisConnection(server.port(), tls) : server.connect()) {
      sendBeforeReading(client, 60_000, padding);
      for (int i = 0; i < 60_000; i++) assertThat(client.receive()).isEqualTo(i + padding);
      assertThat(client.call("PING")).isEqualTo("+PONG");
    }
  }

  @Test
  void endsPipelineAboveItsLimitWithErrorAfterTheRepliesOfItsFirstCommands() {
    String padding = "x".repeat(1_000);
    sendBeforeReading(redis, 80_000, padding);
    int answered = 0;
    String reply = redis.receive();
    while (reply.equals(answered + padding)) {
      answered++;
      reply = redis.receive();
    }
    assertThat(reply).startsWith("-ERR pipeline too long: at most 8388608 bytes");
    assertThat(answered).isGreaterThan(7_500);
    assertThat(redis.isClosed()).isTrue();
  }

  @Test
  void servesOthersWhileOneClientFillsTheQueueOfKey() {
    CompletableFuture<Void> release = server.hold("hot", new AtomicInteger());
    String[] increments = Collections.nCopies(64, "INCR hot").toArray(String[]::new);
    List<RedisConnection> pool =
        Stream.generate(() -> server.connect().send(increments)).limit(33).toList();
    RequestsInFlight inFlight = server.http.shared.inFlight();
    await().during(Duration.ofMillis(300)).until(() -> inFlight.count() == 2_049);
    try (RedisConnection other = new RedisConnection(server.port(), "127.0.0.2")) {
      other.send("INCR hot");
      await().until(() -> inFlight.count() == 2_050);
      release.complete(null);
      assertThat(other.receive()).isEqualTo(":2050");
      assertThat(
              pool.stream()
                  .flatMap(it -> it.receive(64).stream())
                  .filter(it -> it.startsWith("-TRYAGAIN")))
          .hasSize(63);
    } finally {
      pool.forEach(RedisConnection::close);
    }
  }

  /** Each batch writes the whole hash. */
  @Test
  void joinsTheFieldsOfPipelinesInFewBatchesAndRejectsNone() {
    CompletableFuture<Void> release = server.hold("filled", new AtomicInteger());
    RequestsInFlight inFlight = server.http.shared.inFlight();
    redis.send(fields("a", 1_000));
    await().until(() -> inFlight.count() == 1_000);
    try (RedisConnection second = server.connect().send(fields("b", 1_000));
        RedisConnection third = server.connect().send(fields("c", 1_000))) {
      await().until(() -> inFlight.count() > 1_100);
      release.complete(null);
      for (RedisConnection each : List.of(redis, second, third))
        assertThat(each.receive(1_000)).containsOnly(":1");
    }
    assertThat(redis.call("HLEN filled")).isEqualTo(":3000");
  }

  private static String[] fields(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "HSET filled " + prefix + i + " v")
        .toArray(String[]::new);
  }

  @Test
  void limitsConnectionsAndTheTimeOfCommandAndCountsBoth() {
    try (RunningRedisServer small =
            RunningRedisServer.with(
                node, "gramme { redis.max-connections = 1, http.body-timeout = 1s }");
        RedisConnection first = small.connect()) {
      assertThat(first.call("GET none")).isEqualTo("nil");
      try (RedisConnection second = small.connect()) {
        assertThat(second.receive()).isEqualTo("-ERR max number of clients reached");
      }
      assertThat(small.http.shared.metrics().text().toCompletableFuture().join())
          .containsPattern("gramme_redis_connections\\S* 1")
          .containsPattern("operation=\"get\",outcome=\"absent\".*redis.* 1");
      assertThat(first.sendBytes("*2\r\n$3\r\nGE").receive())
          .contains("did not arrive within 1000 ms");
      assertThat(first.isClosed()).isTrue();
    }
  }
}
