package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.message.HeaderGroup;

/**
 * Converts between a single write or delete and its part of a batch.
 *
 * @param single the request that the key would have alone
 */
record BatchedWrite(Name key, PreparedRequest single) {

  private static final Map<String, String> FIELDS =
      Map.of(
          "content-type",
          "content_type",
          Condition.NOT_MODIFIED.toLowerCase(Locale.ROOT),
          "if_not_modified",
          "x-riak-vclock",
          "context",
          EncodedValues.EXPIRES_IN,
          "expires_in");
  private static final Map<String, String> HEADERS =
      Map.of(
          "consistent",
          "x-gramme-consistent",
          "reason",
          Reason.HEADER,
          "retry_after",
          "retry-after",
          "write_time",
          "x-gramme-write-time");

  /** A longer value gains nothing from a batch. */
  private static final int MAX_VALUE_BYTES = 256 << 10;

  /** The part of the body; empty if the write needs a request of its own. */
  Optional<String> json() {
    if (single.body().length > MAX_VALUE_BYTES) return Optional.empty();
    ObjectNode write = JsonNodeFactory.instance.objectNode().put("key", key.encoded());
    if (isDelete()) write.put("delete", true);
    else write.put("value_encoding", "base64").put("value", single.body());
    for (Header header : single.headers()) if (!add(header, write)) return Optional.empty();
    return Optional.of(write.toString());
  }

  private static boolean add(Header header, ObjectNode write) {
    String name = header.getName().toLowerCase(Locale.ROOT);
    if (FIELDS.containsKey(name)) write.put(FIELDS.get(name), header.getValue());
    if (!IndexHeaders.isIndex(name)) return FIELDS.containsKey(name);
    for (IndexEntry entry : IndexHeaders.entries(name, header.getValue())) {
      // In JSON, the last characters of the first plane stand for bytes that are no UTF-8.
      if (entry.term().text().chars().anyMatch(c -> c >= 0xfdd0)) return false;
      write.withObjectProperty("indexes").withArrayProperty(entry.index()).add(entry.term().text());
    }
    return true;
  }

  /** The response that a result stands for. */
  static Response response(JsonNode result, boolean isRepeated) {
    HeaderGroup head = new HeaderGroup();
    HEADERS.forEach((field, name) -> {
      if (result.has(field)) head.addHeader(new BasicHeader(name, result.get(field).asText()));
    });
    int status = result.path("status").asInt();
    // A missing key is no error in a batch, so its result has no reason.
    if (status == HttpStatus.SC_NOT_FOUND)
      head.addHeader(new BasicHeader(Reason.HEADER, Reason.NOT_FOUND.name()));
    String text = result.path("error").asText();
    return new Response(status, head, text.getBytes(StandardCharsets.UTF_8), isRepeated);
  }

  /**
   * Throws what the single operation would throw.
   *
   * @return false if the key has failed the condition of the write, and stays
   */
  boolean check(Response response) {
    if (response.hasFailedCondition() && single.isConditional()) return false;
    if (isDelete()) BucketOperations.requireAbsent(response);
    else BucketOperations.requireSuccess(response);
    return true;
  }

  private boolean isDelete() {
    return single.method().equals("DELETE");
  }
}
