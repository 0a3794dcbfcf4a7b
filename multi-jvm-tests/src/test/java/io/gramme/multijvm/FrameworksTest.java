package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Network.Delivery;
import io.gramme.multijvm.Shops.Visitor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Web frameworks use the Redis port unchanged. {@code .ci/install-frameworks} installs them. */
@Tag("long")
class FrameworksTest {

  @RegisterExtension static final Jvms JVMS = Jvms.three("frameworks").withRedisPort();

  private static final List<Framework> BEHIND_PROXY =
      List.of(Framework.EXPRESS, Framework.DJANGO, Framework.SPRING);

  private static int databases;

  private final List<AutoCloseable> started = new ArrayList<>();

  @BeforeEach
  void createType() {
    StoreClient first = JVMS.node(1).client();
    Waiting.that("each node serves the type redis")
        .until(() -> {
          first.post("/types/redis", "{\"props\":{\"gramme_consistent\":true}}");
          return first.object("/admin/overview").toString().contains("missing_votes=0")
              && redisPorts().stream()
                  .allMatch(port -> new RedisTools(port).cli("set", "a", "b").equals("OK"));
        });
  }

  @AfterEach
  void endPrograms() throws Exception {
    for (AutoCloseable each : started) each.close();
  }

  @ParameterizedTest
  @EnumSource
  void sharesSessionsCacheAndLimitsBetweenShopsAtThreeNodes(Framework framework)
      throws IOException {
    open(framework, redisPorts()).run();
  }

  @ParameterizedTest
  @EnumSource
  void clearsACacheOf20000Entries(Framework framework) throws IOException {
    open(framework, redisPorts().subList(0, 1)).clearLargeCache(20_000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rate-limiter-flexible",
        "ratelimiter",
        "async-ratelimiter",
        "redis-semaphore",
        "redlock"
      })
  void limitsOrLocksAcrossThreeNodesWithoutARefusal(String library) {
    List<String> command = new ArrayList<>(List.of("node", "limits.mjs", library));
    redisPorts().forEach(port -> command.add(port.toString()));
    RedisTools.output(
        new ProcessBuilder(command).directory(new File("src/test/frameworks/limits")));
    assertThat(JVMS.node(1).client().object("/admin/overview").toString())
        .doesNotContain("redis_refusals");
  }

  @Test
  void keepsSessionsBehindProxyWhenTheirNodeIsKilled() throws IOException {
    assertSurvives(() -> JVMS.node(1).kill());
  }

  @Test
  void keepsSessionsBehindProxyWhenTheirNodeIsCutOff() throws IOException {
    assertSurvives(() -> JVMS.network().split(Delivery.LOST, Set.of(1), Set.of(2, 3)));
  }

  /** The proxy sends all connections to the first node, until its port closes. */
  private void assertSurvives(Runnable faultOfFirstNode) throws IOException {
    List<Integer> proxy = List.of(startProxy());
    List<ShopCycle> cycles = new ArrayList<>();
    for (Framework framework : BEHIND_PROXY) cycles.add(open(framework, proxy));
    List<Visitor> staying = cycles.stream().map(FrameworksTest::loggedIn).toList();
    List<Visitor> gone = cycles.stream().map(FrameworksTest::loggedIn).toList();
    gone.forEach(visitor -> visitor.copy().get("/logout"));

    faultOfFirstNode.run();

    for (Visitor visitor : staying) {
      // A request can fail meanwhile, and Django then shows a visitor without a session.
      Waiting.that("the shop finds the session")
          .until(() -> visitor.copy().get("/show").equals("ann,tea"));
    }
    assertThat(LocalServer.isOpen(redisPorts().get(0))).as("the port is open").isFalse();
    for (Visitor visitor : gone) assertThat(visitor.get("/show")).isEqualTo(ShopCycle.NOBODY);
    cycles.forEach(ShopCycle::run);
  }

  private static Visitor loggedIn(ShopCycle cycle) {
    Visitor visitor = cycle.shops().visitor();
    visitor.get("/login?user=ann&seconds=1200");
    visitor.get("/change?item=tea");
    return visitor;
  }

  private ShopCycle open(Framework framework, List<Integer> ports) throws IOException {
    int database = ++databases;
    Shops shops = Shops.start(framework, ports, database);
    started.add(shops);
    return new ShopCycle(framework, shops, new RedisTools(redisPorts().get(2)), database);
  }

  /** Starts HAProxy with the lines of the manual, and returns its port. */
  private int startProxy() throws IOException {
    int port = Ports.free().redis(0);
    String lines =
        Document.read(Path.of(".."), "docs/use/redis.md")
            .block("listen gramme")
            .text()
            .replace("bind 127.0.0.1:6379", "bind 127.0.0.1:" + port)
            .replace("balance leastconn", "balance first")
            .replaceAll("(?m)^( *server n\\d) h\\d:6379", "$1 127.0.0.1:%d maxconn 1000")
            .formatted(redisPorts().toArray());
    assertThat(lines).contains("balance first").doesNotContain(":6379");
    Path file = Files.writeString(Path.of("target", "haproxy.cfg"), lines + "\n");
    var command = new ProcessBuilder("/usr/sbin/haproxy", "-db", "-n", "500", "-f", "" + file);
    LocalServer proxy = LocalServer.start("haproxy-" + port, command, port);
    started.add(proxy);
    proxy.awaitListening();
    return port;
  }

  private static List<Integer> redisPorts() {
    return IntStream.rangeClosed(1, 3).mapToObj(JVMS::redisPort).toList();
  }
}
