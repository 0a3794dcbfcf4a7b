package io.gramme.multijvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Random properties cause no failure, and accepted ones are returned unchanged. */
@Tag("ring")
class RandomPropertiesTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final int DOCUMENTS = 300;
  private static final TextNode REMOVAL = TextNode.valueOf("");

  /** Few seeds have an accepted removal, so each run begins with this one. */
  private static final String REMOVALS = "{\"props\":{\"props\":\"\",\"precommit\":\"\"}}";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final long seed = System.nanoTime();
  private final Map<String, JsonNode> accepted = new LinkedHashMap<>();

  @Test
  void returnsAcceptedPropertiesAtEveryNodeAndAfterRestart() throws IOException {
    RandomProperties documents = new RandomProperties(new Random(seed));
    for (int i = 0; i < DOCUMENTS; i++) {
      String bucket = "odd-" + seed + "-" + i;
      String document = i == 0 ? REMOVALS : documents.document();
      NodeResponse response = send(JVMS.node(1 + i % 3), bucket, document);
      String sent = "seed %d, document %d: %s".formatted(seed, i, response);
      assertThat(response.status()).as(sent).isIn(204, 400, 413);
      assertThat(response.body().length()).as(sent).isLessThan(4_096);
      if (response.status() == 204) accepted.put(bucket, JSON.readTree(document).path("props"));
    }
    assertThat(accepted).as("seed %d", seed).hasSizeBetween(DOCUMENTS / 20, DOCUMENTS * 19 / 20);
    checkEverywhere();

    JVMS.all().forEach(NodeProcess::end);
    JVMS.all().forEach(node -> node.jvm().exitCode());
    JVMS.startAll();
    checkEverywhere();
  }

  /** Only the route of imports stores unknown properties. */
  private static NodeResponse send(NodeProcess node, String bucket, String document) {
    String name = Base64.getUrlEncoder().withoutPadding().encodeToString(bucket.getBytes(UTF_8));
    return StoreClient.retrying(() ->
        node.client()
            .send(
                node.client()
                    .request("/admin/restore/properties?type=default&bucket=" + name)
                    .header("Content-Type", "application/json")
                    .PUT(BodyPublishers.ofString(document))));
  }

  private void checkEverywhere() throws IOException {
    JsonNode defaults = properties(JVMS.node(1), "unchanged-" + seed);
    for (NodeProcess node : JVMS.all())
      for (Map.Entry<String, JsonNode> each : accepted.entrySet()) {
        JsonNode shown = properties(node, each.getKey());
        sent(each.getValue())
            .forEachEntry((name, value) ->
                assertThat(shown.path(name))
                    .as("seed %d: %s at %s", seed, each, node)
                    .isEqualTo(value.equals(REMOVAL) ? defaults.path(name) : value));
      }
  }

  private static JsonNode properties(NodeProcess node, String bucket) throws IOException {
    NodeResponse response =
        node.client().send(node.client().request("/buckets/" + bucket + "/props").GET());
    return JSON.readTree(response.body()).required("props");
  }

  /**
   * The properties without the name of the bucket. Null becomes 0, because both mean that values
   * never expire. An integer in allow_mult becomes the flag that it means in Riak.
   */
  private static ObjectNode sent(JsonNode properties) {
    ObjectNode sent = properties.deepCopy();
    sent.remove("name");
    if (sent.path("gramme_expires_in").isNull()) sent.put("gramme_expires_in", 0);
    if (sent.path("allow_mult").isInt()) sent.put("allow_mult", sent.get("allow_mult").asBoolean());
    return sent;
  }
}
