package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.core.causality.Context;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import io.gramme.request.coordination.WriteOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON document of siblings, for clients that accept neither text nor multipart. */
class SiblingsDocumentTest {

  private static final String KEY = "/types/siblings/buckets/json/keys/";

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  private static void put(String key, String headers, String value) {
    assertThat(server.send("PUT " + KEY + key + " HTTP/1.1\n" + headers + "\n\n" + value).status())
        .isEqualTo(204);
  }

  private static RawResponse get(String key, String accept) {
    return server.send("GET " + KEY + key + " HTTP/1.1\nAccept: " + accept);
  }

  private static JsonNode document(RawResponse response) throws IOException {
    return new ObjectMapper().readTree(response.body().getBytes(StandardCharsets.ISO_8859_1));
  }

  private static Map<String, JsonNode> byType(RawResponse response) throws IOException {
    Map<String, JsonNode> siblings = new HashMap<>();
    for (JsonNode each : document(response).path("siblings"))
      siblings.put(each.path("content_type").asText("none"), each);
    return siblings;
  }

  @Test
  void returnsMetadataOfEachSibling() throws IOException {
    put("all", "Content-Type: text/plain", "plain");
    put(
        "all",
        "Content-Type: text/html\nX-Riak-Meta-who: c\nx-riak-index-age_int: 5, 7\n"
            + "x-riak-index-name_bin: a,b, c\nX-Gramme-Expires-In: 1000\n"
            + "Link: </riak/json/o%2Fp>; riaktag=\"next\"",
        "<p>");
    RawResponse response = get("all", "application/json");
    assertThat(response.status()).isEqualTo(300);
    assertThat(response.header("Content-Type")).isEqualTo("application/json");
    assertThat(response.header("Vary")).isEqualTo("Accept, Accept-Encoding");
    assertThat(document(response).path("context").asText())
        .isEqualTo(response.header("X-Riak-Vclock"));
    Map<String, JsonNode> siblings = byType(response);
    assertThat(siblings).containsOnlyKeys("text/plain", "text/html");
    JsonNode page = siblings.get("text/html");
    assertThat(page.path("metadata").toString()).isEqualTo("{\"Who\":\"c\"}");
    assertThat(page.path("indexes").toString())
        .isEqualTo("{\"age_int\":[\"5\",\"7\"],\"name_bin\":[\"a,b\",\"c\"]}");
    assertThat(page.path("links").path(0).path("url").asText())
        .isEqualTo("/buckets/json/keys/o%2Fp");
    assertThat(page.path("links").path(0).path("tag").asText()).isEqualTo("next");
    assertThat(page.path("expires_in").asInt()).isBetween(900, 1000);
    assertThat(page.path("deleted").asBoolean(true)).isFalse();
    assertThat(page.path("value").asText()).isEqualTo("<p>");
    assertThat(page.path("last_modified").asText()).endsWith(" GMT");
    RawResponse one =
        server.send("GET " + KEY + "all?vtag=" + page.path("vtag").asText() + " HTTP/1.1");
    assertThat(one.body()).isEqualTo("<p>");
  }

  /** The value is Latin-1 text: each character is one byte. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "application/json             | {\"a\": 1.50} | json   | {\"a\":1.50}",
        "application/x+json;v=1       | [1]           | json   | [1]",
        "application/json             | {\"a\":       | text   | \"{\\\"a\\\":\"",
        "application/json | [12345678901234567890123456789012345678901] | json"
            + " | [12345678901234567890123456789012345678901]",
        "application/json             | 1 2           | text   | \"1 2\"",
        "text/plain                   | [1]           | text   | \"[1]\"",
        "text/plain                   | \u00c3\u00a9  | text   | \"\u00e9\"",
        "text/plain                   | \u00e9        | base64 | \"6Q==\"",
        "text/plain                   | a\u0001b      | base64 | \"YQFi\"",
        "application/octet-stream     | ``            | text   | \"\""
      })
  void returnsValueAsJsonOrTextOrBase64(String type, String value, String encoding, String shown)
      throws IOException {
    String key = "value" + Math.abs((type + value).hashCode());
    put(key, "Content-Type: " + type, value);
    put(key, "Content-Type: other/type", "x");
    JsonNode sibling = byType(get(key, "application/json")).get(type);
    assertThat(sibling.path("value_encoding").asText()).isEqualTo(encoding);
    assertThat(sibling.path("value").toString().replace("1.5}", "1.50}")).isEqualTo(shown);
  }

  @Test
  void returnsTombstoneWithoutValue() throws IOException {
    put("deleted", "Content-Type: text/plain", "A");
    String old = "X-Riak-Vclock: " + get("deleted", "*/*").header("X-Riak-Vclock");
    put("deleted", "Content-Type: text/plain\n" + old, "B");
    server.send("DELETE " + KEY + "deleted HTTP/1.1\n" + old);
    JsonNode deleted = byType(get("deleted", "application/json")).get("none");
    assertThat(deleted.path("deleted").asBoolean()).isTrue();
    assertThat(deleted.has("value")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"application/json, text/plain", "application/json, */*"})
  void returnsTextListWhenTextHasWeightOfJson(String accept) {
    put("text", "Content-Type: text/plain", "A");
    put("text", "Content-Type: text/plain", "B");
    assertThat(get("text", accept).header("Content-Type")).isEqualTo("text/plain");
  }

  @Test
  void marksValueWithOmittedEntryAndRejectsItInBatch() throws IOException {
    Value value =
        new Value(
            "a/b", List.of(new Attribute(Attributes.ESCAPED_INDEX, "t_bin/a%00b")), Blob.utf8("x"));
    server
        .store
        .put(
            Key.of("omitted", "k"),
            Context.NONE,
            value,
            WriteOptions.defaults(Duration.ofSeconds(5)))
        .toCompletableFuture()
        .join();
    String batch = "POST /buckets/omitted/batch HTTP/1.1\nContent-Type: application/json\n\n";

    ObjectNode sibling =
        (ObjectNode) document(server.send(batch + "{\"get\":[\"k\"]}")).at("/results/0/siblings/0");
    assertThat(sibling.path("omits_entries").asBoolean()).isTrue();
    assertThat(server.send(batch + "{\"write\":[" + sibling.put("key", "k") + "]}").body())
        .contains("only Protocol Buffers", "nothing was changed");
  }
}
