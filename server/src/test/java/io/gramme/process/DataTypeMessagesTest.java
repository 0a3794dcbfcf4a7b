package io.gramme.process;

import static io.gramme.pb.PbConnection.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.gramme.pb.PbConnection;
import io.gramme.pb.wire.CounterResponse;
import io.gramme.pb.wire.DataValue;
import io.gramme.pb.wire.GetCounterRequest;
import io.gramme.pb.wire.GetDataTypeRequest;
import io.gramme.pb.wire.GetDataTypeResponse;
import io.gramme.pb.wire.UpdateCounterRequest;
import io.gramme.pb.wire.UpdateDataTypeRequest;
import io.gramme.pb.wire.UpdateDataTypeResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Data types and old counters through both ports of a real node. Messages are in text form. */
@Tag("cluster")
class DataTypeMessagesTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir static Path directory;

  private static WholeNode node;
  private static PbConnection pb;
  private static int keys;

  private final String key = "k" + ++keys;
  private final String counter = "/buckets/old/counters/" + key;
  private final String value = "/buckets/old/keys/" + key;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "");
    for (String type : List.of("counter", "set", "gset", "map", "hll")) {
      String properties = "{\"props\":{\"datatype\":\"" + type + "\"}}";
      assertThat(node.post("/types/" + type, properties).statusCode()).isEqualTo(204);
    }
    pb = node.connect();
    allowSiblings("old", true);
  }

  @AfterAll
  static void stop() throws Exception {
    pb.close();
    node.stop();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          counter | counter {}                           | counter: 1
          counter | counter { increment: 0 }             | counter: 0
          set     | set { adds: ['b', '\\377', ''] }     | set: ['', 'b', '\\377']
          set     | set { adds: ['a', 'b'] removes: 'a' }| set: 'b'
          gset    | gset { adds: 'a' }                   | gset: 'a'
          hll     | hll { adds: ['a', 'b', 'a'] }        | hll: 2
          map     | map {}                               | ""
          map     | map { updates { field { name: '' type: FLAG } flag: DISABLE } } \
                  | entries { field { name: '' type: FLAG } flag: false }
          map     | map { updates { field { name: 'n_set' type: COUNTER } counter { increment: 2 } } \
                          updates { field { name: 'n_set' type: COUNTER } counter { increment: 3 } } } \
                  | entries { field { name: 'n_set' type: COUNTER } counter: 5 }
          map     | map { updates { field { name: 's' type: SET } set { adds: 'a' removes: 'b' } } \
                          updates { field { name: 's' type: SET } set { adds: 'b' removes: 'a' } } } \
                  | entries { field { name: 's' type: SET } set: 'b' }
          map     | map { updates { field { name: '\\377' type: REGISTER } register: 'a' } \
                          updates { field { name: '\\377' type: REGISTER } register: '\\376' } } \
                  | entries { field { name: '\\377' type: REGISTER } register: '\\376' }
          """)
  void returnsTheValueOfAnUpdate(String type, String op, String expected) throws Exception {
    assertThat(get(type).getAllFields()).hasSize(1);
    pb.call(82, update(type, op).build(), 83);
    GetDataTypeResponse read = get(type);
    assertThat(read.getType().name()).isEqualToIgnoringCase(type);
    assertThat(read.hasValue()).isTrue();
    assertThat(read.getValue()).isEqualTo(TextFormat.parse(expected, DataValue.class));
    assertThat(read.hasContext()).isEqualTo(type.equals("set") || type.equals("map"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          set      | counter {}        | Operation type is `counter` but bucket type is `set`
          set      | ""                | Message decoding error: an update has one operation, not 0
          siblings | counter {}        | the bucket type has no datatype
          none     | counter {}        | No bucket-type named 'none'
          default  | counter {}        | Counters require bucket property 'allow_mult=true'
          map      | map { removes { name: 'a' } }                             | Message decoding error:
          map      | map { updates { field { name: 'a' type: SET } map {} } }  | Message decoding error:
          """)
  void rejectsInvalidUpdate(String type, String op, String error) throws Exception {
    assertThat(pb.error(82, update(type, op).build())).startsWith(error);
  }

  @Test
  void removesOnlyWhatTheContextCovers() throws Exception {
    ByteString context = returned(update("set", "set { adds: ['a', 'b', 'c'] }")).getContext();
    assertThat(get("set").getContext()).isEqualTo(context);
    returned(update("set", "set { adds: 'b' }"));
    var remove = update("set", "set { adds: 'c' removes: ['a', 'b', 'c'] }").setContext(context);
    assertThat(returned(remove).getSetList()).containsExactly(bytes("b"), bytes("c"));
    assertThat(pb.error(82, remove.setContext(bytes("wrong")).build())).contains("context");
  }

  @Test
  void returnsAGeneratedKey() throws Exception {
    UpdateDataTypeResponse created = returned(update("counter", "counter {}").clearKey());
    assertThat(created.getCounter()).isEqualTo(1);
    assertThat(overHttp("counter", created.getKey().toStringUtf8()).asInt()).isEqualTo(1);
  }

  @Test
  void limitsTheDepthOfMaps() throws Exception {
    String level = "map { updates { field { name: 'm' type: MAP } ";
    returned(update("map", level.repeat(15) + "map {}" + "}}".repeat(15)));
    assertThat(pb.error(82, update("map", level.repeat(16) + "map {}" + "}}".repeat(16)).build()))
        .isEqualTo("maps are nested at most 16 deep");
  }

  @Test
  void rejectsReadOfACounterAbove64Bits() throws Exception {
    var most = update("counter", "counter { increment: " + Long.MAX_VALUE + " }");
    assertThat(returned(most).getCounter()).isEqualTo(Long.MAX_VALUE);
    assertThat(pb.error(82, most.build())).startsWith("the update is stored, but");
    assertThat(pb.error(80, read("counter"))).endsWith("read it over HTTP");
    assertThat(overHttp("counter", key).asText()).isEqualTo("18446744073709551614");
  }

  @Test
  void showsDifferentBytesAsDifferentTextsOverHttp() throws Exception {
    String field = "updates { field { name: '%s' type: REGISTER } register: '\\303\\244\\303' }";
    returned(update("map", "map {" + field.formatted("\\376") + field.formatted("\\377") + "}"));
    assertThat(overHttp("map", key).toString().replace((char) 0xFFFD, '?'))
        .isEqualTo("{\"?fe_register\":\"ä?c3\",\"?ff_register\":\"ä?c3\"}");
  }

  /** Each random update goes to one key over HTTP and to another as a message. */
  @Test
  void storesEqualMapsThroughBothPorts() throws Exception {
    long seed = new Random().nextLong();
    Random random = new Random(seed);
    for (int i = 0; i < 60; i++) {
      MapUpdates same = MapUpdates.random(random, 3);
      returned(update("map", same.message()));
      String twin = key + "-http";
      assertThat(node.post(path("map", twin), same.json()).statusCode()).isEqualTo(204);
      assertThat(overHttp("map", key)).as("seed %d", seed).isEqualTo(overHttp("map", twin));
      assertThat(MapUpdates.tree(get("map").getValue().getEntriesList()))
          .as("seed %d", seed)
          .hasToString(overHttp("map", twin).toString());
    }
  }

  @Test
  void updateHasTheLifetimeOfItsBucketAndAnOldCounterNone() throws Exception {
    node.post("/types/brief", "{\"props\":{\"datatype\":\"counter\",\"gramme_expires_in\":1}}");
    configure("brief", "\"allow_mult\":true,\"gramme_expires_in\":1");
    pb.call(50, increment("brief", 5).build(), 51);
    pb.call(82, update("brief", "counter { increment: 5 }").build(), 83);
    await().atMost(Duration.ofMinutes(1)).until(() -> !get("brief").hasValue());
    assertThat(node.get("/buckets/brief/counters/" + key).body()).isEqualTo("5");
  }

  @Test
  void countsOneOldCounterThroughAllRequests() throws Exception {
    pb.call(52, oldRead("old"), 53);
    assertThat(node.get(counter).statusCode()).isEqualTo(404);
    pb.call(50, increment("old", 5).build(), 51);
    assertThat(node.post(counter, "-7\n").statusCode()).isEqualTo(204);
    assertThat(returned(update("default", "counter {}").setBucket(bytes("old"))).getCounter())
        .isEqualTo(-1);
    var returning = increment("old", 1).setReturnvalue(true).build();
    assertThat(pb.call(50, returning, 51, CounterResponse.parser()))
        .isEqualTo(CounterResponse.newBuilder().setValue(0).build());
    assertThat(node.post(counter + "?returnvalue=true", "3").body()).isEqualTo("3");
    assertThat(pb.call(52, oldRead("old"), 53, CounterResponse.parser()).getValue()).isEqualTo(3);
    assertThat(List.of(node.get(counter).body(), node.get(value).body())).containsOnly("3");
    assertThat(node.get("/buckets/old/keys?keys=true").body()).contains('"' + key + '"');
    for (String body : List.of("", "abc", "1.5", "9223372036854775808"))
      assertThat(node.post(counter, body).statusCode()).as(body).isEqualTo(400);
  }

  @Test
  void changesBetweenCounterAndValueOnlyAfterADelete() throws Exception {
    node.post(counter, "5");
    assertThat(node.put(value, "apples").statusCode()).isEqualTo(409);
    assertThat(node.delete(value).statusCode()).isEqualTo(204);
    pb.call(52, oldRead("old"), 53);
    assertThat(node.put(value, "apples").statusCode()).isEqualTo(204);
    assertThat(node.post(counter, "1").statusCode()).isEqualTo(409);
    assertThat(node.get(counter).statusCode()).isEqualTo(409);
    assertThat(node.get(value).body()).isEqualTo("apples");
    assertThat(node.delete(value).statusCode()).isEqualTo(204);
    assertThat(node.post(counter + "?returnvalue=true", "2").body()).isEqualTo("2");
  }

  @Test
  void keepsCounterReadableWhenItsBucketStopsKeepingSiblings() throws Exception {
    allowSiblings("changed", true);
    pb.call(50, increment("changed", 5).build(), 51);
    allowSiblings("changed", false);
    var rejected = node.post("/buckets/changed/counters/" + key, "1");
    assertThat(rejected.statusCode()).isEqualTo(409);
    assertThat(rejected.body()).isEqualTo("Counters require bucket property 'allow_mult=true'");
    assertThat(node.put("/buckets/changed/keys/" + key, "apples").statusCode()).isEqualTo(409);
    assertThat(node.get("/buckets/changed/counters/" + key).body()).isEqualTo("5");
  }

  private static void allowSiblings(String bucket, boolean isAllowed) throws Exception {
    configure(bucket, "\"allow_mult\":" + isAllowed);
  }

  private static void configure(String bucket, String properties) throws Exception {
    String change = "{\"props\":{" + properties + "}}";
    var request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://%s/buckets/%s/props?force=true".formatted(node.address(), bucket)))
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(change));
    assertThat(HTTP.send(request.build(), BodyHandlers.discarding()).statusCode()).isEqualTo(204);
  }

  private UpdateCounterRequest.Builder increment(String bucket, long amount) {
    return UpdateCounterRequest.newBuilder()
        .setBucket(bytes(bucket))
        .setKey(bytes(key))
        .setAmount(amount);
  }

  private GetCounterRequest oldRead(String bucket) {
    return GetCounterRequest.newBuilder().setBucket(bytes(bucket)).setKey(bytes(key)).build();
  }

  private UpdateDataTypeRequest.Builder update(String type, String op) throws Exception {
    String text = "type: '%s' bucket: 'b' key: '%s' op { %s }".formatted(type, key, op);
    return TextFormat.parse(text, UpdateDataTypeRequest.class).toBuilder();
  }

  private static UpdateDataTypeResponse returned(UpdateDataTypeRequest.Builder update)
      throws Exception {
    return pb.call(82, update.setReturnBody(true).build(), 83, UpdateDataTypeResponse.parser());
  }

  private GetDataTypeRequest read(String type) throws Exception {
    String text = "type: '%s' bucket: 'b' key: '%s'".formatted(type, key);
    return TextFormat.parse(text, GetDataTypeRequest.class);
  }

  private GetDataTypeResponse get(String type) throws Exception {
    return pb.call(80, read(type), 81, GetDataTypeResponse.parser());
  }

  private static JsonNode overHttp(String type, String name) throws Exception {
    return JSON.readTree(node.get(path(type, name)).body()).required("value");
  }

  private static String path(String type, String name) {
    return "/types/" + type + "/buckets/b/datatypes/" + name;
  }
}
