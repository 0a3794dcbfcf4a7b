package io.gramme.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * Reads and updates one key with a convergent data type. Immutable and thread-safe.
 *
 * @param hasTokens whether reads must reflect the client's own updates
 * @param lifetime the header with the lifetime of updates; empty for that of the bucket
 */
record DataTypeOperations(
    OperationRunner runner,
    RequestExecutor requests,
    Limits limits,
    KeyLocation location,
    boolean hasTokens,
    List<Header> lifetime) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** A read of a data type. An absent key has no value. */
  record Read(Optional<JsonNode> value, Context context, long secondsLeft) {}

  DataTypeOperations readingOwnWrites() {
    return new DataTypeOperations(runner, requests, limits, location, true, lifetime);
  }

  /** The operations with the lifetime that some options have. */
  DataTypeOperations lasting(Options options) {
    String seconds = options.saying().get(EncodedValues.EXPIRES_IN);
    List<Header> header = List.of(new BasicHeader(EncodedValues.EXPIRES_IN, seconds));
    return new DataTypeOperations(runner, requests, limits, location, hasTokens, header);
  }

  /** The result of {@code expiresIn} for the seconds of a read. */
  static Optional<Duration> expiresIn(long secondsLeft) {
    return secondsLeft > 0 ? Optional.of(Duration.ofSeconds(secondsLeft)) : Optional.empty();
  }

  /**
   * Reads the key.
   *
   * @param types the data types whose values the caller can convert
   */
  Read read(String... types) {
    Response response = send(PreparedRequest.get(path(), List.of(), limits.answerBytes()));
    JsonNode document = parsed(response);
    boolean isAbsent = response.status() == HttpStatus.SC_NOT_FOUND && document.has("type");
    if (response.status() != HttpStatus.SC_OK && !isAbsent) throw response.problem();
    String type = document.path("type").asText();
    if (document.has("type") && !List.of(types).contains(type))
      throw new UnreadableValueException(
          "the bucket type has the datatype " + type + ", not " + String.join(" or ", types));
    if (isAbsent) return new Read(Optional.empty(), Context.NONE, 0);
    if (!document.has("value"))
      throw new MalformedAnswerException("the response has no value of a data type");
    return new Read(
        Optional.of(document.get("value")),
        new Context(document.path("context").asText("")),
        EncodedValues.left(response.header(EncodedValues.EXPIRES_IN)));
  }

  /**
   * Sends an operation.
   *
   * @param seen versions whose content a remove concerns; {@link Context#NONE} lets the node read
   *     the key first
   */
  void update(ObjectNode operation, Context seen) {
    if (!seen.isNone()) operation.put("context", seen.encoded());
    send(operation, true);
  }

  /** Sends an operation that must not be performed twice. */
  void updateOnce(JsonNode operation) {
    send(operation, false);
  }

  private void send(JsonNode operation, boolean isRepeatable) {
    byte[] body;
    try {
      body = JSON.writeValueAsBytes(operation);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("the operation contains invalid text", e);
    }
    List<Header> headers = new ArrayList<>(PreparedRequest.JSON_BODY);
    headers.addAll(lifetime);
    var request =
        new PreparedRequest("POST", path(), headers, body, limits.answerBytes(), isRepeatable);
    Response response = send(request);
    if (response.status() / 100 != 2) throw response.problem();
  }

  private Response send(PreparedRequest request) {
    return runner.now(() ->
        hasTokens ? requests.sendWithTokens(location, request) : requests.send(location, request));
  }

  private String path() {
    return location.dataTypePath() + (hasTokens ? "?" + OwnWrites.PARAMETER + "=true" : "");
  }

  private static JsonNode parsed(Response response) {
    try {
      JsonNode document = JSON.readTree(response.body());
      return document == null ? JsonNodeFactory.instance.missingNode() : document;
    } catch (IOException e) {
      return JsonNodeFactory.instance.missingNode();
    }
  }
}
