package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the background work of a whole node does with an expired set. */
@Tag("cluster")
class DataTypeScanTest {

  private static final String BUCKET = "/types/sets/buckets/b";
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void feedReportsTheExpiryThatTheScanStores(@TempDir Path directory) throws Exception {
    WholeNode node = WholeNode.start(directory, "gramme.expiry { scan-every = 1s, margin = 2s }");
    try {
      node.post(
          "/types/sets",
          "{\"props\":{\"datatype\":\"set\",\"gramme_changes\":true,\"gramme_expires_in\":4}}");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> node.get(BUCKET + "/changes").statusCode() == 200);
      JsonNode first = JSON.readTree(node.get(BUCKET + "/changes").body());
      node.post(BUCKET + "/datatypes/k", "{\"add\":\"x\"}");
      JsonNode added = next(node, first);
      assertThat(added.at("/changes/0/expires_in").asInt()).isBetween(1, 4);
      assertThat(next(node, added).at("/changes/0/deleted").asBoolean()).isTrue();
      assertThat(node.get("/metrics").body()).containsPattern("versions_expired\\S* 1\\b");
    } finally {
      node.stop();
    }
  }

  private static JsonNode next(WholeNode node, JsonNode page) throws Exception {
    String cursor = page.get("cursor").asText();
    return JSON.readTree(node.get(BUCKET + "/changes?wait=60000&cursor=" + cursor).body());
  }
}
