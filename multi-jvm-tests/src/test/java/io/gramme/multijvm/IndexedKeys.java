package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keys with entries in one index, which all primaries store, and the results of their queries. */
final class IndexedKeys {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int KEYS = 20;
  private static final int MAX_TERM = 100;
  private static final int PAGE_RESULTS = 15;

  private final String bucket;
  private final SortedMap<String, List<Integer>> terms = new TreeMap<>();
  private int changes;

  private IndexedKeys(String bucket) {
    this.bucket = bucket;
  }

  /** Writes keys with two terms each into a bucket of the type {@code default}. */
  static IndexedKeys write(String bucket, StoreClient writer) {
    IndexedKeys keys = new IndexedKeys(bucket);
    for (int i = 0; i < KEYS; i++) keys.put(writer, "key-" + i, List.of(i % 3, 8 + i));
    return keys;
  }

  Set<String> keys() {
    return Set.copyOf(terms.keySet());
  }

  /** Deletes a key, removes the entries of a second, changes those of a third, and adds a key. */
  void change(StoreClient writer) {
    int first = 3 * changes++;
    delete(writer, "key-" + first);
    put(writer, "key-" + (first + 1), List.of());
    put(writer, "key-" + (first + 2), List.of(-changes, MAX_TERM));
    put(writer, "added-" + changes, List.of(1));
  }

  /**
   * Waits until a node returns pages, and asserts that the first ones that it returns are complete.
   *
   * @param quorum the parameter {@code r}
   */
  void assertFoundBy(StoreClient client, String quorum) {
    assertFoundInTurns(List.of(client), quorum);
  }

  /** The same, and each page continues at the next node. */
  void assertFoundInTurns(List<StoreClient> nodes, String quorum) {
    StoreClient client = nodes.get(0);
    int turn = 0;
    List<String> found = new ArrayList<>();
    String from = "";
    do {
      StoreClient next = nodes.get(turn++ % nodes.size());
      JsonNode page = page(next, range(quorum) + "&max_results=" + PAGE_RESULTS + from);
      page.path("results").forEach(result -> found.add(result.toString()));
      from = page.has("continuation") ? "&continuation=" + page.get("continuation").asText() : "";
    } while (!from.isEmpty() && found.size() <= results().size());
    assertThat(found).as("%s at %s, r=%s", bucket, client.address(), quorum).isEqualTo(results());
    assertThat(page(client, index("$bucket/_?r=" + quorum)).path("keys"))
        .as("keys of %s at %s, r=%s", bucket, client.address(), quorum)
        .extracting(JsonNode::asText)
        .containsExactlyElementsOf(terms.keySet());
  }

  /** Asserts that a query fails, and waits until its error names one of these nodes. */
  void assertRefusedBy(StoreClient client, String quorum, NodeProcess... causes) {
    Waiting.that("a query names the replicas that it lacks")
        .untilOrFailing(
            () -> {
              String error = get(client, range(quorum)).body();
              return error.contains("insufficient_vnodes_available")
                  && List.of(causes).stream().anyMatch(node -> error.contains(node.id()));
            },
            "a query with r=" + quorum + " returns another status than 503",
            () -> get(client, range(quorum)).status() != 503);
  }

  private List<String> results() {
    List<String> results = new ArrayList<>();
    for (int term = -MAX_TERM; term <= MAX_TERM; term++)
      for (Map.Entry<String, List<Integer>> key : terms.entrySet())
        if (key.getValue().contains(term))
          results.add("{\"" + term + "\":\"" + key.getKey() + "\"}");
    return results;
  }

  private void put(StoreClient writer, String key, List<Integer> entries) {
    var request =
        writer
            .request(path(key).path())
            .header("Content-Type", "text/plain")
            .PUT(BodyPublishers.ofString("indexed"));
    String header = entries.stream().map(String::valueOf).collect(Collectors.joining(", "));
    if (!entries.isEmpty()) request.header("X-Riak-Index-Age_int", header);
    NodeResponse put = StoreClient.retrying(() -> writer.send(request));
    assertThat(put.isAcknowledged()).as("%s", put).isTrue();
    terms.put(key, entries);
  }

  private void delete(StoreClient writer, String key) {
    String context =
        StoreClient.retrying(() -> writer.get(ObjectPath.plain(bucket, key))).context();
    NodeResponse deleted = StoreClient.retrying(() -> writer.delete(path(key), context));
    assertThat(deleted.isAcknowledged()).as("%s", deleted).isTrue();
    terms.remove(key);
  }

  private ObjectPath path(String key) {
    return ObjectPath.plain(bucket, key).with("pw", "all");
  }

  private String range(String quorum) {
    return index("age_int/" + -MAX_TERM + "/" + MAX_TERM + "?return_terms=true&r=" + quorum);
  }

  private String index(String query) {
    return "/buckets/" + bucket + "/index/" + query;
  }

  private static JsonNode page(StoreClient client, String path) {
    NodeResponse response = StoreClient.retrying(() -> get(client, path));
    assertThat(response.status()).as("%s: %s", path, response).isEqualTo(200);
    try {
      return JSON.readTree(response.body());
    } catch (JsonProcessingException e) {
      throw new AssertionError(path + " returned " + response, e);
    }
  }

  private static NodeResponse get(StoreClient client, String path) {
    return client.send(client.request(path).GET());
  }
}
