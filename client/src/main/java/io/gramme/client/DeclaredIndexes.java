package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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

  private Map<String, String> fieldsAtAnyNode() {
    return fields("", index -> true);
  }

  boolean declare(String index, String field, Duration wait) {
    long beginNanos = System.nanoTime();
    Map<String, String> all = fieldsAtAnyNode();
    if (!field.equals(all.put(index, field)))
      change(
          "PUT", index, JsonNodeFactory.instance.objectNode().put("field", field).toString(), all);
    while (!field.equals(fields("", it -> it.path("built").asBoolean()).get(index))) {
      if (wait.minusNanos(System.nanoTime() - beginNanos).isNegative()) return false;
      requests.sleep(POLL);
    }
    return true;
  }

  boolean remove(String index) {
    Map<String, String> all = fieldsAtAnyNode();
    if (all.remove(index) == null) return removeUnlisted(index);
    change("DELETE", index, "", all);
    return true;
  }

  /**
   * The list can be from a node that has missed the declaration. Such a node rejects this request.
   */
  private boolean removeUnlisted(String index) {
    Response response = send("DELETE", pathOf(index), "");
    if (response.isUnknownRoute()) return false;
    if (response.status() != HttpStatus.SC_NO_CONTENT) throw response.problem();
    return true;
  }

  private static String pathOf(String index) {
    return "/indexes/" + Name.of(index).encoded();
  }

  private Map<String, String> fields(String query, Predicate<JsonNode> isWanted) {
    Response response =
        requests.sendAnywhere(
            PreparedRequest.get(name.path() + "/indexes" + query, List.of(), limits.answerBytes()));
    if (response.isUnknownRoute())
      throw new UnsupportedRequestException("the node has no indexes on fields");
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

  /**
   * Changes one index, so that a repeat undoes nothing else.
   *
   * @param all the declarations afterwards, which a node of 0.3.0 needs
   */
  private void change(String method, String index, String body, Map<String, String> all) {
    Response response = send(method, pathOf(index), body);
    if (response.has(Reason.UNKNOWN_ROUTE)) {
      ObjectNode properties = JsonNodeFactory.instance.objectNode();
      all.forEach(properties.putObject("props").putObject("gramme_indexes")::put);
      response = send("PUT", "/props", properties.toString());
    }
    boolean isRemoved = response.isRepeated() && response.isNotFound();
    if (response.status() != HttpStatus.SC_NO_CONTENT && !isRemoved) throw response.problem();
  }

  private Response send(String method, String path, String body) {
    return requests.sendAnywhere(
        new PreparedRequest(
            method,
            name.path() + path,
            PreparedRequest.JSON_BODY,
            body.getBytes(StandardCharsets.UTF_8),
            limits.answerBytes(),
            true));
  }
}
