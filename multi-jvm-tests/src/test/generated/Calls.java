import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.BucketsApi;
import org.openapitools.client.api.FeedsApi;
import org.openapitools.client.api.IndexesApi;
import org.openapitools.client.api.KeysApi;
import org.openapitools.client.model.Batch;
import org.openapitools.client.model.BatchWrite;
import org.openapitools.client.model.Changes;
import org.openapitools.client.model.Declaration;
import org.openapitools.client.model.Properties;

/** The calls of {@code GeneratedClientsTest}. The arguments are a URL, a bucket and the values. */
public final class Calls {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final KeysApi keys;
  private final BucketsApi buckets;
  private final IndexesApi indexes;
  private final FeedsApi feeds;
  private final String bucket;

  private Calls(ApiClient client, String bucket) {
    this.keys = new KeysApi(client);
    this.buckets = new BucketsApi(client);
    this.indexes = new IndexesApi(client);
    this.feeds = new FeedsApi(client);
    this.bucket = bucket;
  }

  public static void main(String[] arguments) throws Exception {
    ApiClient client = new ApiClient();
    client.updateBaseUri(arguments[0]);
    Calls calls = new Calls(client, arguments[1]);
    calls.declare();
    String cursor =
        calls
            .feeds
            .getChanges(FeedsApi.APIGetChangesRequest.newBuilder().bucket(calls.bucket).build())
            .getCursor();
    calls.writeAndRead(json(arguments[2]));
    calls.renewAndPatch();
    calls.sendBatches();
    calls.updateDataTypes();
    calls.query();
    calls.follow(cursor);
  }

  private void declare() throws Exception {
    buckets.createType(
        BucketsApi.APICreateTypeRequest.newBuilder()
            .type(bucket)
            .properties(new Properties().putPropsItem("datatype", json("\"map\"")))
            .build());
    buckets.setProperties(
        BucketsApi.APISetPropertiesRequest.newBuilder()
            .bucket(bucket)
            .properties(new Properties().putPropsItem("gramme_changes", json("true")))
            .build());
    expect(true, buckets.listTypes().getTypes().contains(bucket));
    expect(
        json("true"),
        buckets
            .getProperties(BucketsApi.APIGetPropertiesRequest.newBuilder().bucket(bucket).build())
            .getProps()
            .get("gramme_changes"));
    indexes.declareIndex(
        IndexesApi.APIDeclareIndexRequest.newBuilder()
            .bucket(bucket)
            .index("city_bin")
            .declaration(new Declaration().field("/city"))
            .build());
    var index = IndexesApi.APIGetIndexRequest.newBuilder().bucket(bucket).index("city_bin").build();
    while (!indexes.getIndex(index).getBuilt()) Thread.sleep(100);
  }

  private void writeAndRead(JsonNode values) throws Exception {
    for (Map.Entry<String, JsonNode> each : values.properties()) {
      keys.putValue(
          KeysApi.APIPutValueRequest.newBuilder()
              .bucket(bucket)
              .key(each.getKey())
              .body(each.getValue())
              .build());
      expect(
          each.getValue(),
          keys.getValue(
              KeysApi.APIGetValueRequest.newBuilder().bucket(bucket).key(each.getKey()).build()));
    }
  }

  private void renewAndPatch() throws Exception {
    for (String type : List.of("default", "strict")) {
      keys.putValueOfType(
          KeysApi.APIPutValueOfTypeRequest.newBuilder()
              .type(type)
              .bucket(bucket)
              .key("renewed")
              .body(json("[1]"))
              .xGrammeExpiresIn(100L)
              .build());
      keys.renewValueOfType(
          KeysApi.APIRenewValueOfTypeRequest.newBuilder()
              .type(type)
              .bucket(bucket)
              .key("renewed")
              .xGrammeExpiresIn(5_000L)
              .build());
    }
    keys.putValueOfType(
        KeysApi.APIPutValueOfTypeRequest.newBuilder()
            .type("strict")
            .bucket(bucket)
            .key("patched")
            .body(json("{\"a\":1,\"b\":2}"))
            .build());
    keys.patchValueOfType(
        KeysApi.APIPatchValueOfTypeRequest.newBuilder()
            .type("strict")
            .bucket(bucket)
            .key("patched")
            .requestBody(Map.of("b", json("null"), "c", json("3")))
            .build());
  }

  private void sendBatches() throws Exception {
    Batch writes =
        new Batch()
            .addWriteItem(new BatchWrite().key("batched").value(json("{\"n\":null}")))
            .addWriteItem(new BatchWrite().key("deleted").delete(true));
    keys.batch(KeysApi.APIBatchRequest.newBuilder().bucket(bucket).batch(writes).build());
    var results =
        keys.batch(
                KeysApi.APIBatchRequest.newBuilder()
                    .bucket(bucket)
                    .batch(new Batch().addGetItem("batched"))
                    .build())
            .getResults();
    expect(json("{\"n\":null}"), results.get(0).getSiblings().get(0).getValue());
  }

  private void updateDataTypes() throws Exception {
    keys.updateDataType(
        KeysApi.APIUpdateDataTypeRequest.newBuilder()
            .type(bucket)
            .bucket(bucket)
            .key("cart")
            .requestBody(Map.of("update", json("{\"tea_counter\":2}")))
            .build());
    var results =
        keys.batchOfType(
                KeysApi.APIBatchOfTypeRequest.newBuilder()
                    .type(bucket)
                    .bucket(bucket)
                    .batch(new Batch().addGetItem("cart"))
                    .build())
            .getResults();
    expect(json("{\"tea_counter\":2}"), results.get(0).getValue());
    keys.addToCounter(
        KeysApi.APIAddToCounterRequest.newBuilder()
            .bucket("counters")
            .key(bucket)
            .body("-3")
            .build());
    expect(
        "-3",
        keys.getCounter(
            KeysApi.APIGetCounterRequest.newBuilder().bucket("counters").key(bucket).build()));
  }

  private void query() throws Exception {
    expect(
        1L,
        indexes
            .queryTerm(
                IndexesApi.APIQueryTermRequest.newBuilder()
                    .bucket(bucket)
                    .index("city_bin")
                    .term("Oslo")
                    .count(true)
                    .build())
            .getCount());
    var results =
        indexes
            .queryRange(
                IndexesApi.APIQueryRangeRequest.newBuilder()
                    .bucket(bucket)
                    .index("city_bin")
                    .from("A")
                    .to("Z")
                    .values(true)
                    .build())
            .getResults();
    expect(json("\"Oslo\""), results.get(0).get("term"));
  }

  private void follow(String first) throws Exception {
    Set<String> seen = new HashSet<>();
    String cursor = first;
    while (!seen.containsAll(List.of("batched false", "deleted true"))) {
      Changes page =
          feeds.getChanges(
              FeedsApi.APIGetChangesRequest.newBuilder()
                  .bucket(bucket)
                  .cursor(cursor)
                  .waitMillis(1_000)
                  .build());
      page.getChanges().forEach(change -> seen.add(change.getKey() + " " + change.getDeleted()));
      cursor = page.getCursor();
    }
  }

  private static JsonNode json(String text) throws Exception {
    return JSON.readTree(text);
  }

  private static void expect(Object expected, Object actual) {
    if (!expected.equals(actual)) throw new AssertionError(actual + " instead of " + expected);
  }
}
