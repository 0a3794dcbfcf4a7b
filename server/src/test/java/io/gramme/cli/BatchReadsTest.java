package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A batch of many keys reads in bulk, and one of a single key does not. Both must agree. */
@Tag("cluster")
class BatchReadsTest {

  private static final List<String> PLAIN = IntStream.range(0, 300).mapToObj(i -> "k" + i).toList();

  @TempDir private static Path folder;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder, 3, 8);
    ring.configure("/buckets/mixed", "'allow_mult':true");
    ring.awaitSettled();
    String writes =
        PLAIN.stream()
            .map(key -> "{'key':'%s','value':{'of':'%s'}}".formatted(key, key))
            .collect(Collectors.joining(",", "{'write':[", "]}"));
    assertThat(batch("/buckets/plain/batch?w=all", writes))
        .hasSize(300)
        .allMatch(it -> it.get("status").asInt() == 204);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void returnsEachKindOfKeyAsItsOwnReadDoes() throws Exception {
    String keys = "/buckets/mixed/keys/";
    ring.change(LocalRing.put(keys + "expired?w=all", "old").with("X-Gramme-Expires-In", "1"));
    for (String key : List.of("one", "siblings", "siblings", "deleted"))
      ring.change(LocalRing.put(keys + key + "?w=all", "tea"));
    ring.change(LocalRing.put(keys + "large?w=all", "x".repeat(100_000)));
    ring.change(LocalRing.json("POST", "/buckets/mixed/counters/counter?w=all", "5"));
    batch("/buckets/mixed/batch?w=all", "{'write':[{'key':'deleted','delete':true}]}");
    LocalRing.until(() -> ring.get(keys + "expired").status() == 404);

    List<String> names =
        List.of("one", "absent", "siblings", "deleted", "expired", "large", "counter", "one");
    assertThat(compared("/buckets/mixed/batch", names))
        .map(it -> it.get("status").asInt())
        .containsExactly(200, 404, 300, 404, 404, 200, 200, 200);
  }

  @Test
  void returnsSeveralSlicesInOrder() throws Exception {
    assertThat(read("/buckets/plain/batch", PLAIN))
        .map(it -> it.at("/siblings/0/value/of").asText())
        .isEqualTo(PLAIN);
  }

  @Test
  void keepsItsQuorumsWhileOneMemberIsDown() throws Exception {
    List<String> names = new ArrayList<>(PLAIN.subList(0, 9));
    names.add("absent");
    ring.stop(2);
    try {
      assertThat(compared("/buckets/plain/batch", names).subList(0, 9))
          .allMatch(it -> it.get("status").asInt() == 200);
      for (String quorum : List.of("r=3", "pr=3", "node_confirms=3"))
        assertThat(read("/buckets/plain/batch?timeout=1000&" + quorum, names))
            .as(quorum)
            .allMatch(it -> it.get("status").asInt() == 503);
    } finally {
      ring.start(2);
      ring.awaitSettled();
    }
  }

  /** A context also names the replica that has responded first. */
  private static List<JsonNode> compared(String path, List<String> names) throws Exception {
    List<JsonNode> together = read(path, names);
    for (int i = 0; i < names.size(); i++) {
      var alone = (ObjectNode) read(path, List.of(names.get(i))).getFirst();
      assertThat(together.get(i).has("context")).isEqualTo(alone.has("context"));
      assertThat(((ObjectNode) together.get(i)).<JsonNode>without("context"))
          .isEqualTo(alone.without("context"));
    }
    return together;
  }

  private static List<JsonNode> read(String path, List<String> names) throws Exception {
    return batch(path, "{'get':['" + String.join("','", names) + "']}");
  }

  private static List<JsonNode> batch(String path, String json) throws Exception {
    NodeResponse response = NodeResponse.of(ring.send(LocalRing.json("POST", path, json)));
    assertThat(response.status()).as(response::text).isEqualTo(200);
    return response.tree().get("results").valueStream().toList();
  }
}
