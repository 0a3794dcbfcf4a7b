package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.access.AuditLog;
import io.gramme.cli.TestCertificates;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.http.AuditLines;
import io.gramme.process.WholeNode;
import io.gramme.redis.keys.Database;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts at two Redis ports of one store. Each port has its own memory of scripts. */
@Tag("ports")
class RedisScriptsTest {

  private static final String RELEASE =
      "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

  private static WholeNode node;
  @AutoClose private static RunningRedisServer server;

  @AutoClose private final RedisConnection ann = node.connectRedis();
  @AutoClose private final RedisConnection bob = server.connect();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    node = RunningRedisServer.startNode(folder);
    server = RunningRedisServer.with(node, TestCertificates.shared().ofNode("ann"));
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @AfterEach
  void freesAllMemory() {
    bob.close();
    server.interceptor = RunningRedisServer.NONE;
    server.http.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.OFF);
    await().until(() -> server.http.shared.memory().taken() == 0);
  }

  @Test
  void keepsLockOfItsNextHolderWhenTheReleaseIsLate() {
    assertThat(bob.call("SET lock b NX PX 200")).isEqualTo("+OK");
    AtomicInteger held = new AtomicInteger();
    CompletableFuture<Void> release = server.hold("lock", held);
    bob.sendWords(List.of(List.of("EVAL", RELEASE, "1", "lock", "b")));
    await().until(() -> held.get() == 1 && ann.call("SET lock a NX PX 600000").equals("+OK"));
    release.complete(null);
    assertThat(bob.receive()).isEqualTo(":0");
    assertThat(ann.call("GET lock")).isEqualTo("a");
    assertThat(eval(ann, RELEASE, "lock", "a")).isEqualTo(":1");
  }

  @Test
  void undoesCallsOfScriptThatFailsButNotOfOneThatReturnsAnError() {
    String count = "redis.call('INCR', KEYS[1]) ";
    assertThat(eval(ann, count + "for i = 1, 1e9 do end", "undone")).contains("10000 steps");
    assertThat(eval(ann, count + "redis.call('SADD', KEYS[1], 1)", "undone"))
        .startsWith("-WRONGTYPE");
    assertThat(eval(ann, count + "redis.call('DEL', 'other')", "undone"))
        .contains("only its one key");
    assertThat(eval(ann, count + "return {err = 'LIMIT x'}", "undone")).isEqualTo("-LIMIT x");
    assertThat(ann.call("GET undone")).isEqualTo("1");
  }

  @Test
  void refusesCallWithTheReasonOfItsCommand() {
    assertThat(eval(ann, "redis.call('LPUSH', KEYS[1], 1)", "k")).contains("no lists");
    assertThat(eval(ann, "redis.call('KEYS', '*')", "k")).contains("only the commands for one key");
  }

  @Test
  void runsLoadedScriptAtAnotherPortBeforeLaterCommandsOfItsKey() {
    String digest = ann.call("SCRIPT LOAD return(redis.call('incrby',KEYS[1],10))");
    assertThat(bob.calls("EVALSHA " + digest + " 1 order", "INCR order"))
        .containsExactly(":10", ":11");
  }

  @Test
  void findsLoadedScriptsOfAnotherPortInBlockAndWithExists() {
    String first = ann.call("SCRIPT LOAD return(1)");
    String second = ann.call("SCRIPT LOAD return(2)");
    assertThat(bob.calls("MULTI", "EVALSHA " + first + " 1 k", "EVALSHA x 1 k", "EXEC").get(3))
        .startsWith("*[:1, -NOSCRIPT");
    assertThat(bob.call("SCRIPT EXISTS " + second + " " + "0".repeat(40))).isEqualTo("*[:1, :0]");
  }

  @Test
  void storesLoadedScriptForOneDay() throws Exception {
    String path = "/types/redis/buckets/scripts/keys/" + ann.call("SCRIPT LOAD return(5)");
    assertThat(node.get(path).headers().firstValueAsLong("X-Gramme-Expires-In").orElseThrow())
        .isBetween(86_000L, 86_400L);
  }

  @Test
  void runsNoStoredTextThatHasAnotherDigest() throws Exception {
    String path = "/types/redis/buckets/scripts/keys/" + ann.call("SCRIPT LOAD return(3)");
    assertThat(node.get(path).body()).isEqualTo("return(3)");
    assertThat(node.put(path, "return(4)").statusCode()).isBetween(200, 204);
    assertThat(bob.call("EVALSHA " + path.substring(path.lastIndexOf('/') + 1) + " 1 k"))
        .startsWith("-NOSCRIPT");
  }

  @Test
  void rejectsScriptsAboveTheLimitsOfCommandsAndBlocks() {
    assertThat(ann.call("SCRIPT LOAD " + "x".repeat(16_385))).contains("more than 16384 bytes");
    assertThat(ann.call("SCRIPT EXISTS" + " x".repeat(65))).contains("at most 64 digests");
    assertThat(ann.calls("MULTI", "EVAL return 1 a", "GET b", "EXEC").get(3))
        .startsWith("-EXECABORT");
    ann.call("MULTI");
    for (int i = 0; i < 16; i++) assertThat(eval(ann, "return", "k")).isEqualTo("+QUEUED");
    assertThat(eval(ann, "return", "k")).contains("at most 16 scripts");
    ann.calls("DISCARD", "MULTI");
    for (int i = 0; i < 8; i++) eval(ann, "for i = 1, 1e9 do end", "k");
    assertThat(ann.call("EXEC")).startsWith("-ERR the commands of a transaction read at most");
  }

  @Test
  void checksGrantsOfEachCall() {
    ann.call("SET guarded 1");
    String delete = "redis.call('INCR', KEYS[1]) return redis.call('DEL', KEYS[1])";
    try (RedisConnection shop = userWith(Permission.PUT)) {
      assertThat(eval(shop, "return 1", "guarded")).startsWith("-NOPERM");
    }
    try (RedisConnection shop = userWith(Permission.GET)) {
      assertThat(eval(shop, "return redis.call('GET', KEYS[1])", "guarded")).isEqualTo("1");
      assertThat(eval(shop, delete, "guarded")).startsWith("-NOPERM").contains("'incr'");
      assertThat(shop.call("SCRIPT LOAD return")).startsWith("-NOPERM");
    }
    try (RedisConnection shop = userWith(Permission.GET, Permission.PUT)) {
      assertThat(eval(shop, delete, "guarded")).startsWith("-NOPERM").contains("'del'");
      assertThat(shop.call("SCRIPT LOAD return")).hasSize(40);
    }
    assertThat(ann.call("GET guarded")).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource({
    "ENFORCE, call, refused, -NOPERM",
    "ENFORCE, pcall, refused, :7",
    "WATCH, call, would refuse, :7"
  })
  void auditsCallWithoutItsGrant(AccessLevel level, String function, String outcome, String reply) {
    String script = "redis.call('INCR', KEYS[1]) redis." + function + "('DEL', KEYS[1]) return 7";
    try (RedisConnection shop = userWith(Permission.GET, Permission.PUT)) {
      server.http.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, level);
      AuditLog audit = server.http.shared.audit();
      Runnable alone = () -> assertThat(eval(shop, script, "ssn")).startsWith(reply);
      Runnable inBlock =
          () -> {
            shop.call("MULTI");
            eval(shop, script, "ssn");
            assertThat(shop.call("EXEC")).startsWith("*[" + reply);
          };
      for (Runnable each : List.of(alone, inBlock))
        assertThat(AuditLines.during(audit, each))
            .singleElement(InstanceOfAssertFactories.STRING)
            .contains("\"user\":\"shop", "\"redis script call\"", "\"needs\":\"delete\"")
            .contains("\"on\":\"redis/db0\"", "\"" + outcome + "\"")
            .doesNotContain("ssn");
      String granted = "if false then redis.call('DEL', KEYS[1]) end redis.call('INCR', KEYS[1])";
      assertThat(AuditLines.during(audit, () -> eval(shop, granted, "ssn"))).isEmpty();
    }
  }

  /** Connects a new user. Its secret is its name in reverse. */
  private static RedisConnection userWith(Permission... permissions) {
    String name = "shop" + permissions.length + permissions[0].ordinal();
    server.http.access.add(name, GrantScope.of(Database.bucketOf(0)), Set.of(permissions));
    server.http.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    RedisConnection redis = new RedisConnection(server.port(), TestCertificates.shared().client());
    assertThat(redis.call("AUTH " + name + " " + new StringBuilder(name).reverse()))
        .isEqualTo("+OK");
    return redis;
  }

  private static String eval(RedisConnection redis, String script, String... keyAndArguments) {
    List<String> words = new ArrayList<>(List.of("EVAL", script, "1"));
    Collections.addAll(words, keyAndArguments);
    return redis.sendWords(List.of(words)).receive();
  }
}
