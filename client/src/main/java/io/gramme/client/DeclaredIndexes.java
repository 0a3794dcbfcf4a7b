package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.hc.core5.http.HttpStatus;

/** The indexes that a bucket declares on fields of its values. Thread-safe. */
record DeclaredIndexes(RequestExecutor requests, Limits limits, BucketName name) {

  private static final Duration POLL = Duration.ofMillis(250);

  /** A node that may have missed a declaration rejects the request, so another one responds. */
  Map<String, String> fields() {
    return fields("?quorum=true", index -> true);
  }

  boolean declare(String index, String field, Duration wait) {
    long beginNanos = System.nanoTime();
    if (!field.equals(fields("", it -> true).get(index))) {
      String body = JsonNodeFactory.instance.objectNode().put("field", field).toString();
      Response response = send("PUT", index, body);
      if (response.status() != HttpStatus.SC_NO_CONTENT) throw response.problem();
    }
    while (!field.equals(fields("", it -> it.path("built").asBoolean()).get(index))) {
      if (wait.minusNanos(System.nanoTime() - beginNanos).isNegative()) return false;
      requests.sleep(POLL);
    }
    return true;
  }

  /**
   * The list shows whether an attempt without a response has removed the index. It can be from a
   * node that has missed the declaration, so the request follows in any case. Such a node rejects
   * it.
   */
  boolean remove(String index) {
    boolean isListed = fields("", it -> true).containsKey(index);
    Response response = send("DELETE", index, "");
    if (response.isNotFound()) return isListed && response.isRepeated();
    if (response.status() != HttpStatus.SC_NO_CONTENT) throw response.problem();
    return true;
  }

  private Map<String, String> fields(String query, Predicate<JsonNode> isWanted) {
    Response response =
        requests.sendAnywhere(
            PreparedRequest.get(name.path() + "/indexes" + query, List.of(), limits.answerBytes()));
    if (response.status() != HttpStatus.SC_OK) throw response.problem();
    JsonNode indexes = new KeysDocument(response.body()).results().path("indexes");
    if (!indexes.isArray())
      throw new MalformedAnswerException("the response is no list of indexes");
    Map<String, String> fields = new TreeMap<>();
    for (JsonNode index : indexes)
      if (isWanted.test(index))
        fields.put(index.path("name").asText(), index.path("field").asText());
    return fields;
  }

  /** Changes one index, so that a repeat undoes nothing else. */
  private Response send(String method, String index, String body) {
    return requests.sendAnywhere(
        new PreparedRequest(
            method,
            name.path() + "/indexes/" + Name.of(index).encoded(),
            PreparedRequest.JSON_BODY,
            body.getBytes(StandardCharsets.UTF_8),
            limits.answerBytes(),
            true));
  }
}
