package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Requirement;
import io.gramme.request.coordination.Refusal;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The details of the data type routes on which Riak's clients depend. */
class DataTypeContractTest {

  private static final String JSON = "Content-Type: application/json\n";
  private static final String UNKNOWN =
      "the increment may have been applied; read the value before you retry\n";

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void createTypes() {
    server = RunningServer.start();
    for (String type : new String[] {"counter", "set", "gset", "map", "hll"})
      assertThat(send("POST", "/types/" + type + "s", props("\"datatype\":\"" + type + "\"")))
          .extracting(RawResponse::status)
          .isEqualTo(204);
  }

  private static String props(String properties) {
    return "{\"props\":{" + properties + "}}";
  }

  private static RawResponse send(String method, String path, String body) {
    return server.send(method + " " + path + " HTTP/1.1\n" + JSON + "\n" + body);
  }

  private static RawResponse get(String path) {
    return server.send("GET " + path + " HTTP/1.1");
  }

  private static String path(String type, String key) {
    return "/types/" + type + "/buckets/b/datatypes/" + key;
  }

  private static RawResponse update(String type, String key, String body) {
    return send("POST", path(type, key), body);
  }

  private static Key key(String type, String name) {
    return new Key(new Bucket(type, Blob.utf8("b")), Blob.utf8(name));
  }

  @Test
  void showsDataTypeInProperties() {
    assertThat(get("/types/sets/props").body())
        .contains("\"datatype\":\"set\"")
        .doesNotContain("hll_precision");
    assertThat(get("/types/sets/buckets/b/props").body()).contains("\"datatype\":\"set\"");
    assertThat(get("/types/hlls/props").body()).contains("\"hll_precision\":14");
    assertThat(get("/").header("Link")).contains("riak_kv_wm_bucket_type");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          /types/default/props        | "datatype":"set"
          /types/sets/buckets/b/props | "datatype":"map"
          /types/sets/buckets/b/props | "allow_mult":false
          /types/sets/buckets/b/props | "last_write_wins":true
          /types/sets/buckets/b/props | "gramme_expires_in":"soon"
          /types/hlls/props           | "hll_precision":3
          """)
  void rejectsPropertyThatDataTypeForbids(String path, String property) {
    RawResponse response = send("PUT", path, props(property));
    assertThat(response.status()).as(response.body()).isEqualTo(400);
    assertThat(response.body()).contains(property.split("\"")[1]);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          counters | 5                                             | 5                | false
          sets     | {"add_all":["\\ud83d\\ude00","z","\\uffe5","a"]} | ["a","z","￥","\\uD83D\\uDE00"] | true
          sets     | {"remove":"a"}                                | []               | true
          gsets    | {"add":"x"}                                   | ["x"]            | false
          hlls     | {"add":"x"}                                   | 1                | false
          maps     | {"remove":"a_set"}                            | {}               | true
          """)
  void returnsValueWithContextOnlyForSetsAndMaps(
      String type, String operation, String value, boolean hasContext) {
    String name = "shown" + operation.length();
    RawResponse updated = send("POST", path(type, name) + "?returnbody=true", operation);
    assertThat(updated.status()).as(updated.body()).isEqualTo(200);
    RawResponse read = get(path(type, name));
    assertThat(read.status()).isEqualTo(200);
    assertThat(read.header("Content-Type")).startsWith("application/json");
    String body =
        new String(read.body().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    assertThat(body).contains("\"value\":" + value + (hasContext ? ",\"context\":\"" : "}"));
    assertThat(get(path(type, name) + "?include_context=false").body()).doesNotContain("context");
    RawResponse head = server.send("HEAD " + path(type, name) + " HTTP/1.1");
    assertThat(head.status()).isEqualTo(200);
    assertThat(head.body()).isEmpty();
  }

  @Test
  void keyHasSameDocumentUnderBothPaths() {
    update("sets", "same", "{\"add\":\"a\"}");
    RawResponse read = get("/types/sets/buckets/b/keys/same");
    assertThat(read.body()).isEqualTo(get(path("sets", "same")).body());
    assertThat(read.body()).contains("\"context\":\"" + read.header("X-Riak-Vclock") + "\"");
  }

  @Test
  void listsKeysThatExist() {
    String bucket = "/types/sets/buckets/listed";
    send("POST", bucket + "/datatypes/kept", "{\"add\":\"a\"}");
    send("POST", bucket + "/datatypes/deleted", "{\"add\":\"a\"}");
    server.send("DELETE " + bucket + "/keys/deleted HTTP/1.1");
    assertThat(get(bucket + "/keys?keys=true").body()).isEqualTo("{\"keys\":[\"kept\"]}");
  }

  @Test
  void appliesNothingOfInvalidRequest() {
    update("maps", "whole", "{\"update\":{\"n_counter\":1}}");
    String half = "{\"update\":{\"n_counter\":1,\"on_flag\":\"perhaps\"}}";
    assertThat(update("maps", "whole", half).status()).isEqualTo(400);
    assertThat(get(path("maps", "whole")).body()).contains("{\"n_counter\":1}");
  }

  @Test
  void acceptsSixteenNestedMaps() {
    assertThat(update("maps", "deep", nested(16)).status()).isEqualTo(204);
    assertThat(update("maps", "deep", nested(17)).status()).isEqualTo(400);
  }

  private static String nested(int maps) {
    return "{\"update\":{\"m_map\":".repeat(maps - 1)
        + "{\"update\":{\"on_flag\":\"enable\"}}"
        + "}}".repeat(maps - 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT    | /datatypes    | 405 |
          DELETE | /datatypes    | 405 |
          GET    | /datatypes    | 404 |
          PUT    | /datatypes/k  | 405 |
          POST   | /datatypes/k?w=4 | 400 |
          POST   | /datatypes/k?r=many | 400 |
          GET    | /datatypes/k?timeout=soon | 400 |
          POST   | /datatypes/k  | 400 | X-Gramme-Expires-In: soon
          POST   | /datatypes/k  | 400 | If-None-Match: *
          POST   | /datatypes/k  | 400 | If-Match: "a"
          PUT    | /keys/k       | 403 |
          """)
  void rejectsRequest(String method, String path, int status, String header) {
    String lines = header == null ? JSON : JSON + header + "\n";
    String body = method.equals("DELETE") ? "" : "{\"add\":\"a\"}";
    RawResponse response =
        server.send(method + " /types/sets/buckets/b" + path + " HTTP/1.1\n" + lines + "\n" + body);
    assertThat(response.status()).as(response.toString()).isEqualTo(status);
    if (status == 405) assertThat(response.header("Allow")).isEqualTo("HEAD, GET, POST");
  }

  @Test
  void namesUnknownType() {
    assertThat(update("unknown", "k", "1").body()).contains("Unknown bucket type: unknown");
  }

  @Test
  void rejectsLargeBodyAndState() {
    String large = "{\"add\":\"" + "x".repeat((1 << 20) + 1) + "\"}";
    assertThat(update("sets", "large", large).status()).isEqualTo(413);
    server.store.refuse(key("sets", "full"), new Refusal.StateTooLarge(7));
    assertThat(update("sets", "full", "{\"add\":\"a\"}").status()).isEqualTo(413);
    server.store.refuse(key("sets", "other"), new Refusal.WrongDataType());
    assertThat(update("sets", "other", "{\"add\":\"a\"}").status()).isEqualTo(409);
  }

  /** A client may repeat an increment only after a response with {@code Retry-After}. */
  @Test
  void saysWhetherIncrementMayBeRepeated() {
    server.store.refuse(key("counters", "busy"), new Refusal.Overloaded("all"));
    assertThat(update("counters", "busy", "1").find("Retry-After")).isPresent();
    Refusal[] unknown = {
      new Refusal.TimedOut(), new Refusal.Unsatisfied(Requirement.W, 1, 2),
      new Refusal.RingChanged(), new Refusal.OutcomeUnknown()
    };
    for (Refusal why : unknown) {
      server.store.refuse(key("counters", "slow"), why);
      RawResponse response = update("counters", "slow", "1");
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.body()).isEqualTo(UNKNOWN);
      assertThat(response.find("Retry-After")).isEmpty();
    }
    server.store.refuse(key("sets", "slow"), new Refusal.TimedOut());
    assertThat(update("sets", "slow", "{\"add\":\"a\"}").body()).isEqualTo("request timed out\n");
  }

  @Test
  void namesDiskThatFailedDuringIncrement() {
    server.store.refuse(key("counters", "broken"), new Refusal.FailedOnDisk());
    RawResponse response = update("counters", "broken", "1");
    assertThat(response.body()).startsWith(UNKNOWN.strip()).contains("disk rejects writes");
    assertThat(response.find("Retry-After")).isEmpty();
  }
}
