package io.gramme.recipes;

import static io.gramme.cli.LocalRing.until;
import static io.gramme.recipes.ScriptedNode.response;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.recipes.ScriptedNode.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The modules for Python and JavaScript at servers that fail. A limit that must not be reached is
 * an hour, so a wrong wait ends the test, and a slow machine does not.
 */
@Tag("ports")
@Timeout(60)
class ExampleModulesTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration SHORT = Duration.ofSeconds(2);
  private static final String PUT = "PUT /buckets/carts/keys/ann";

  @ParameterizedTest
  @EnumSource
  void neverWaitsForHostThatWasDeadOrPausedBefore(Language language) throws Exception {
    List<Socket> queued = new ArrayList<>();
    try (ServerSocket dead = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        ScriptedNode paused = new ScriptedNode();
        ScriptedNode live = new ScriptedNode()) {
      fillBacklog(dead, queued);
      paused.setSilent(true);
      String[] nodes = {"127.0.0.1:" + dead.getLocalPort(), paused.address(), live.address()};
      try (Caller caller = new Caller(language, HOUR, HOUR, nodes)) {
        for (int count = 0; count < 20; count++) assertThat(caller.send(PUT)).isEqualTo("204");
        assertThat(caller.finish()).isZero();
      }
      assertThat(attempts(live)).hasSize(20).containsOnly("first");
    } finally {
      for (Socket socket : queued) socket.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void waitsOnceForHostThatDiesUnderKeptConnectionAndUsesItAfterItsReturn(Language language)
      throws Exception {
    try (ScriptedNode dying = new ScriptedNode(response(204));
        ScriptedNode live = new ScriptedNode();
        Caller caller = new Caller(language, SHORT, HOUR, dying.address(), live.address())) {
      dying.then(exchange -> {
        dying.setSilent(true);
        return 204;
      });
      while (dying.requests.size() < 2) assertThat(caller.send(PUT)).isEqualTo("204");
      Request lost = dying.requests.get(1);
      Request retry = live.requests.get(live.requests.size() - 1);
      assertThat(retry.identity())
          .containsExactly(lost.identity().get(0), lost.identity().get(1), "repeat");
      assertThat(Duration.ofNanos(retry.nanos() - lost.nanos())).isLessThan(SHORT.multipliedBy(2));

      int pings = dying.pings.get();
      for (int count = 0; count < 20 || dying.pings.get() < pings + 2; count++)
        assertThat(caller.send(PUT)).isEqualTo("204");
      assertThat(dying.requests).hasSize(2);

      dying.setSilent(false);
      until(() -> caller.send(PUT).equals("204") && dying.requests.size() > 2);
    }
  }

  /** Pings are at least half a second apart, so six of them outlast the connect timeout. */
  @ParameterizedTest
  @EnumSource
  void waitsForSlowRequestWhileNodeRespondsToPings(Language language) throws Exception {
    try (ScriptedNode node = new ScriptedNode();
        Caller caller = new Caller(language, SHORT, HOUR, node.address())) {
      node.then(exchange -> {
        int before = node.pings.get();
        until(() -> node.pings.get() >= before + 6);
        return 201;
      });
      assertThat(caller.send(PUT)).isEqualTo("201");
    }
  }

  /** A ping can occupy the first connection. */
  @ParameterizedTest
  @EnumSource
  void keepsConnections(Language language) throws Exception {
    try (ScriptedNode node = new ScriptedNode();
        Caller caller = new Caller(language, HOUR, HOUR, node.address())) {
      for (int count = 0; count < 20; count++) assertThat(caller.send(PUT)).isEqualTo("204");
      assertThat(node.requests.stream().map(Request::clientPort).distinct()).hasSizeLessThan(3);
    }
  }

  @ParameterizedTest
  @EnumSource
  void beginsAnewOnlyWhileNoAttemptCanHaveAnEffect(Language language) throws Exception {
    String notReady = "X-Gramme-Reason: not_ready";
    try (ScriptedNode node =
            new ScriptedNode(
                response(503, notReady, "Retry-After: 2"),
                response(503, notReady, "X-Gramme-Write-Time: 7"),
                response(503, "X-Gramme-Reason: no_quorum", "Retry-After: 1"),
                response(503, notReady, "X-Gramme-Write-Time: 8"));
        Caller caller = new Caller(language, HOUR, HOUR, node.address())) {
      assertThat(caller.send(PUT)).isEqualTo("204");
      List<Request> all = node.requests;
      assertThat(attempts(node)).containsExactly("first", "first", "corrected", "repeat", "repeat");
      assertThat(all.subList(2, 5)).allMatch(each -> each.identity().get(0).equals("7"));
      assertThat(Duration.ofNanos(all.get(1).nanos() - all.get(0).nanos()))
          .isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    }
  }

  @ParameterizedTest
  @EnumSource
  void reportsUnknownOutcomeOfWriteWithoutKeyAndOfRejectedRetry(Language language)
      throws Exception {
    try (ScriptedNode node = new ScriptedNode(response(504), response(504), response(412));
        Caller caller = new Caller(language, HOUR, HOUR, node.address())) {
      assertThat(caller.send("POST /buckets/keys/keys")).isEqualTo("OutcomeUnknown");
      assertThat(node.requests).hasSize(1);
      assertThat(caller.send(PUT)).isEqualTo("OutcomeUnknown");
      assertThat(node.requests).hasSize(3);
    }
  }

  @ParameterizedTest
  @EnumSource
  void endsAtDeadlineWithoutEffectWhenNodeRejectsRequest(Language language) throws Exception {
    try (ScriptedNode node =
            new ScriptedNode(response(503, "X-Gramme-Consistent: true", "Retry-After: 3600"));
        Caller caller = new Caller(language, HOUR, SHORT, node.address())) {
      assertThat(caller.send(PUT)).isEqualTo("Unavailable");
    }
  }

  /** Linux then drops the packets of further connections, as a dead host does. */
  private static void fillBacklog(ServerSocket server, List<Socket> queued) throws IOException {
    try {
      while (true) {
        Socket socket = new Socket();
        queued.add(socket);
        socket.connect(server.getLocalSocketAddress(), 200);
      }
    } catch (SocketTimeoutException e) {
      assertThat(queued).hasSizeGreaterThan(1);
    }
  }

  private static List<String> attempts(ScriptedNode node) {
    return node.requests.stream().map(each -> each.identity().get(2)).toList();
  }
}
