package io.gramme.http.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.SeedClient;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.plan.Change;
import io.gramme.documents.Documents;
import io.gramme.service.Introduction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests to a node with or without a ring. The other node is an HTTP server of the test. */
class RingHttpClientTest {

  private static final NodeDescriptor ANN =
      new NodeDescriptor(new NodeId("ann"), 100, "east", "h1:8098", "d1", 7);
  private static final NodeId BOB = new NodeId("bob");

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer peer;
  private HttpPeerProbe probe;
  private RingHttpClient client;
  private Endpoint endpoint;
  private volatile int status = 200;
  private volatile String nextBody = "{}";

  @BeforeEach
  void start() throws IOException {
    peer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    peer.createContext(
        "/",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          requests.add(
              exchange.getRequestMethod()
                  + " "
                  + exchange.getRequestURI()
                  + " "
                  + new String(body, StandardCharsets.UTF_8));
          byte[] response = nextBody.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, response.length);
          exchange.getResponseBody().write(response);
          exchange.close();
        });
    peer.start();
    String real = "127.0.0.1:" + peer.getAddress().getPort();
    probe = new HttpPeerProbe(Duration.ofSeconds(5), Map.of("h2:8098", real), Optional.empty());
    client = new RingHttpClient(probe);
    endpoint = new Endpoint("h2:8098");
  }

  @AfterEach
  void stop() {
    probe.close();
    peer.stop(0);
  }

  private static <T> T of(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private SeedClient.Reply stage(Change change) {
    return of(client.stage(endpoint.value(), change, ANN));
  }

  @Test
  void returnsRingSnapshotUnchanged() {
    nextBody = "{\"charter\":\"AQID\"}";
    assertThat(of(client.ringSnapshot(endpoint.value())).orElseThrow()).containsExactly(1, 2, 3);
    assertThat(requests).containsExactly("GET /internal/ring ");
  }

  @Test
  void readsSnapshotFromOperatorPortWhenClientPortReturns404() throws IOException {
    status = 404;
    nextBody = "no such resource";
    HttpServer operators =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    byte[] charter = "{\"charter\":\"AQID\"}".getBytes(StandardCharsets.UTF_8);
    operators.createContext(
        "/internal/ring",
        exchange -> {
          exchange.sendResponseHeaders(200, charter.length);
          exchange.getResponseBody().write(charter);
          exchange.close();
        });
    int port = operators.getAddress().getPort();
    peer.createContext(
        "/internal/self",
        exchange -> {
          byte[] self = ("{\"operator_port\":" + port + "}").getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, self.length);
          exchange.getResponseBody().write(self);
          exchange.close();
        });
    operators.start();
    try {
      String address = "127.0.0.1:" + peer.getAddress().getPort();
      assertThat(of(client.ringSnapshot(address)).orElseThrow()).containsExactly(1, 2, 3);
      assertThat(of(client.deliver(new Endpoint(address), new byte[] {1}))).isTrue();
    } finally {
      operators.stop(0);
    }
    assertThat(of(client.ringSnapshot("127.0.0.1:" + port))).as("no node listens").isEmpty();
  }

  @Test
  void returnsNoSnapshotForInvalidResponse() {
    nextBody = "{\"charter\":\"!\"}";
    assertThat(of(client.ringSnapshot(endpoint.value()))).isEmpty();
    nextBody = "{\"refused\":[\"there is no ring\"]}";
    status = 409;
    assertThat(of(client.ringSnapshot(endpoint.value()))).isEmpty();
    peer.stop(0);
    assertThat(of(client.ringSnapshot(endpoint.value()))).isEmpty();
  }

  @Test
  void sendsDescriptorOfJoiningNode() {
    assertThat(stage(new Change.Join(ANN.member()))).isInstanceOf(SeedClient.Staged.class);
    assertThat(stage(new Change.Replace(BOB, ANN.member()))).isInstanceOf(SeedClient.Staged.class);
    String self =
        "{'capacity':100,'directory':'d1','http':'h1:8098','id':'ann','start_count':7,'zone':'east'}"
            .replace('\'', '"');
    assertThat(requests)
        .containsExactly(
            "POST /internal/ring {\"newcomer\":" + self + "}",
            "POST /internal/ring {\"newcomer\":" + self + ",\"replaces\":\"bob\"}");
  }

  @Test
  void distinguishesRejectionFromMissingResponse() {
    status = 409;
    nextBody = "{\"refused\":[\"ann runs already\",\"at h9:1\"]}";
    assertThat(stage(new Change.Join(ANN.member())))
        .isEqualTo(new SeedClient.Refused("ann runs already; at h9:1"));
    status = 503;
    nextBody = "later";
    assertThat(stage(new Change.Join(ANN.member()))).isInstanceOf(SeedClient.NoAnswer.class);
    assertThat(stage(new Change.Leave(BOB))).isInstanceOf(SeedClient.Refused.class);
  }

  @Test
  void explainsThatOnlyOneNodeHasCertificate() {
    assertThat(client.certificateProblem(endpoint.value())).isEmpty();
    status = 401;
    nextBody = "the request needs a user";
    assertThat(stage(new Change.Join(ANN.member())))
        .isInstanceOfSatisfying(
            SeedClient.Refused.class,
            reply -> assertThat(reply.message()).contains("accepts only nodes with a certificate"));
    status = 200;
    nextBody = "{\"id\":\"bob\",\"tls\":{\"level\":\"speak\"}}";
    of(client.meet(endpoint));
    assertThat(client.certificateProblem(endpoint.value()))
        .hasValueSatisfying(it -> assertThat(it).contains("it has a certificate"));
  }

  @Test
  void readsIntroductionOfNode() {
    Introduction ann = new Introduction(ANN, 0, FormatVersions.OURS, BuildVersion.OURS.number());
    ObjectNode self = (ObjectNode) Documents.tree(ANN.document());
    nextBody =
        self.put("ring_epoch", 0)
            .put("version", ann.version())
            .set("formats", Documents.tree(ann.formats().document()))
            .toString();
    assertThat(of(client.meet(endpoint))).contains(ann);
    nextBody = "{\"id\":\"ann\"}";
    assertThat(of(client.meet(endpoint))).isEmpty();
  }

  @Test
  void reportsWhetherSnapshotWasAccepted() {
    assertThat(of(client.deliver(endpoint, new byte[] {1, 2, 3}))).isTrue();
    assertThat(requests).containsExactly("POST /internal/ring {\"charter\":\"AQID\"}");
    status = 409;
    assertThat(of(client.deliver(endpoint, new byte[] {1}))).isFalse();
  }
}
