package io.gramme.cli.session;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.gramme.core.model.Attributes;
import io.gramme.documents.ErrorReason;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The response to a request for a key.
 *
 * @param status the HTTP status
 * @param headers as {@link #addHeader} collects them
 * @param body the body
 */
public record ObjectResponse(int status, Map<String, String> headers, byte[] body) {

  public ObjectResponse {
    headers = Map.copyOf(headers);
  }

  /** Adds a header by its name in lower case. Only an index keeps more than its first line. */
  public static void addHeader(Map<String, String> headers, String name, String text) {
    String lower = name.toLowerCase(Locale.ROOT);
    headers.merge(
        lower,
        text,
        (first, next) -> lower.startsWith(Attributes.INDEX) ? first + ", " + next : first);
  }

  /** Returns a header by its name in lower case. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  public boolean isDone() {
    return status >= HttpStatus.SC_SUCCESS && status < HttpStatus.SC_REDIRECTION;
  }

  /** Whether the path names nothing. An unknown bucket type has the same status. */
  public boolean isNotFound() {
    return reason() == ErrorReason.NOT_FOUND;
  }

  /** Returns the reason of an error; {@link ErrorReason#OTHER} if it names none. */
  public ErrorReason reason() {
    return header("x-gramme-reason").map(ErrorReason::parse).orElse(ErrorReason.OTHER);
  }

  /** Returns the warnings of the node. */
  public List<String> warnings() {
    return header("x-gramme-warning").map(it -> List.of(it.split(" \\| "))).orElse(List.of());
  }

  /** Returns the causal context; empty if the response has none. */
  public String context() {
    return header("x-riak-vclock").orElse("");
  }

  /** Whether the key belongs to a consistent type. */
  public boolean isConsistent() {
    return header("x-gramme-consistent").isPresent();
  }

  /** Returns the revision of the value in a consistent type. */
  public Optional<Long> revision() {
    return header("x-gramme-revision").map(Long::valueOf);
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /** Returns the reason of a failure as a response without JSON. */
  public NodeResponse refusal() {
    return new NodeResponse(status, MissingNode.getInstance(), text());
  }
}
