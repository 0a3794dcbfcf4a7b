package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.storage.files.DurableFolder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node returns 503 for what it cannot know, until a member has confirmed its catalogs. */
@Tag("cluster")
class IncompleteNodeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String KEY = "/types/carts/buckets/b/keys/k";

  @TempDir private Path folder;
  private final List<WholeNode> running = new ArrayList<>();

  @AfterEach
  void stopAll() throws Exception {
    for (WholeNode node : running) node.stop();
  }

  @Test
  void guessesNothingWithoutRing() throws Exception {
    WholeNode node = start("ann", WholeNode.freePort());
    for (String path :
        List.of(
            KEY,
            "/types",
            "/types/carts/props",
            "/buckets/b/props",
            "/riak/b",
            "/buckets?buckets=true",
            "/types/sets/buckets/b/datatypes/k",
            "/admin/bucket-types",
            "/admin/users",
            "/admin/security",
            "/admin/members")) assertUnavailable(node.get(path));
    assertUnavailable(node.post("/types/carts", "{\"props\":{}}"));
    assertUnavailable(node.delete("/buckets/b/props"));
  }

  @Test
  void staysClosedThroughRestartUntilMemberConfirms() throws Exception {
    int annPort = WholeNode.freePort();
    WholeNode ann = start("ann", annPort);
    int bobPort = WholeNode.freePort();
    WholeNode bob = start("bob", bobPort);
    String members = "{\"members\":[\"%s\",\"%s\"]}".formatted(ann.address(), bob.address());
    await()
        .atMost(TIMEOUT)
        .until(() -> ann.post("/admin/ring/create", members).statusCode() == 200);
    await()
        .atMost(TIMEOUT)
        .until(() -> ann.post("/types/carts", "{\"props\":{}}").statusCode() < 300);
    await().atMost(TIMEOUT).until(() -> bob.get("/types/carts/props").statusCode() == 200);
    stop(ann);
    stop(bob);

    // The copy of the journal restores the ring, but the node cannot tell what it has lost.
    new DurableFolder(folder.resolve("bob").resolve("journal")).delete();
    stop(start("bob", bobPort));
    WholeNode damaged = start("bob", bobPort);
    await()
        .atMost(TIMEOUT)
        .until(() -> damaged.get("/internal/self").body().contains("\"ring_epoch\":1"));
    // This is longer than a node with a whole disk waits for its peers.
    await()
        .during(Duration.ofSeconds(7))
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertUnavailable(damaged.get("/admin/plan")));
    assertUnavailable(damaged.get("/health/ready"));
    assertThat(damaged.get("/admin/ring", "Authorization", operator("bob")).statusCode())
        .isEqualTo(200);
    assertUnavailable(damaged.get(KEY, "Authorization", operator("bob")));

    start("ann", annPort);
    await().atMost(TIMEOUT).until(() -> damaged.get("/health/ready").statusCode() == 200);
    assertThat(damaged.get("/types/carts/props").statusCode()).isEqualTo(200);

    for (WholeNode node : List.copyOf(running)) stop(node);
    WholeNode alone = start("bob", bobPort);
    await().atMost(TIMEOUT).until(() -> alone.get("/health/ready").statusCode() == 200);
    assertThat(alone.get("/types/carts/props").statusCode()).isEqualTo(200);
  }

  private WholeNode start(String id, int port) throws Exception {
    String settings = "gramme.node.id = %s, gramme.http.port = %d".formatted(id, port);
    WholeNode node = WholeNode.withoutRing(folder.resolve(id), settings);
    running.add(node);
    return node;
  }

  private void stop(WholeNode node) throws Exception {
    running.remove(node);
    node.stop();
  }

  private String operator(String id) throws Exception {
    String secret = Files.readString(folder.resolve(id).resolve("access/operator")).strip();
    byte[] login = ("operator:" + secret).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(login);
  }

  private static void assertUnavailable(HttpResponse<String> response) {
    assertThat(response.statusCode()).as("%s: %s", response, response.body()).isEqualTo(503);
    assertThat(response.headers().firstValue("Retry-After")).as("%s", response).isPresent();
  }
}
