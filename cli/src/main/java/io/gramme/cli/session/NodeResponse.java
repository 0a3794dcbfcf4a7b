package io.gramme.cli.session;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.documents.ErrorReason;
import io.gramme.documents.InvalidDocumentException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The response of a node, or the result of a command in the same form.
 *
 * @param status the HTTP status
 * @param tree the JSON body; a missing node if the body is not JSON or the command has printed the
 *     result, a null node if the command has printed a part of it
 * @param text the body
 * @param reason the reason of a node for its error
 */
public record NodeResponse(int status, JsonNode tree, String text, ErrorReason reason) {

  /** The status of a write that has certainly changed nothing, and can succeed later. */
  public static final int UNCHANGED = HttpStatus.SC_TOO_EARLY;

  /**
   * The exit codes: done, refused or not found, usage error, no answer from a node, and a write
   * with a condition or to a consistent type that may be repeated.
   */
  public enum Exit {
    DONE(0),
    REFUSED(1),
    USAGE(2),
    UNREACHABLE(3),
    TRY_AGAIN(4);

    private final int code;

    Exit(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }
  }

  /** Reads JSON. Not every command needs this class, which takes a tenth of a second to load. */
  private static final class Parser {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static JsonNode tree(String body) {
      try {
        return JSON.readTree(body);
      } catch (JsonProcessingException e) {
        return MissingNode.getInstance();
      }
    }
  }

  /** A result without the reason of a node. */
  public NodeResponse(int status, JsonNode tree, String text) {
    this(status, tree, text, ErrorReason.OTHER);
  }

  /** Returns the response of a node, whose body can be JSON. */
  public static NodeResponse of(ObjectResponse response) {
    String body = response.text();
    return new NodeResponse(response.status(), Parser.tree(body), body, response.reason());
  }

  /** Returns a successful result. */
  public static NodeResponse of(JsonNode tree) {
    return new NodeResponse(HttpStatus.SC_OK, tree, "");
  }

  /** Returns the success of a command that has printed its result. */
  public static NodeResponse printed() {
    return text(HttpStatus.SC_OK, "");
  }

  /** Returns the end of a command that has printed its result, and the reasons of a failure. */
  public static NodeResponse printed(Exit exit) {
    return switch (exit) {
      case DONE -> printed();
      case REFUSED -> printed(HttpStatus.SC_CONFLICT, "");
      case USAGE -> printed(HttpStatus.SC_BAD_REQUEST, "");
      case UNREACHABLE -> printed(HttpStatus.SC_SERVICE_UNAVAILABLE, "");
      case TRY_AGAIN -> printed(UNCHANGED, "");
    };
  }

  /** Returns the failure of a command that has printed a partial result, but not the reason. */
  public static NodeResponse printed(int status, String reason) {
    return new NodeResponse(status, NullNode.getInstance(), reason);
  }

  /**
   * Converts an exception that a command throws by contract.
   *
   * @throws IllegalStateException for every other exception
   */
  public static NodeResponse failed(Exception e) {
    if (e instanceof StoppedException stopped)
      return text(printed(stopped.exit()).status(), e.getMessage());
    if (e instanceof NodeUnreachableException)
      return text(HttpStatus.SC_SERVICE_UNAVAILABLE, e.getMessage());
    if (e instanceof InvalidDocumentException)
      return text(
          HttpStatus.SC_CONFLICT, "Cannot read the response of the node: " + e.getMessage());
    if (e instanceof IllegalArgumentException)
      return text(HttpStatus.SC_BAD_REQUEST, e.getMessage());
    if (e instanceof UncheckedIOException)
      return text(HttpStatus.SC_CONFLICT, e.getCause().getMessage());
    throw new IllegalStateException(e);
  }

  /** Returns a response without JSON. */
  public static NodeResponse text(int status, String text) {
    return new NodeResponse(status, MissingNode.getInstance(), text);
  }

  /** Returns a copy whose JSON has another field. */
  public NodeResponse with(String name, String value) {
    ObjectNode document = tree.isObject() ? tree.deepCopy() : NodeSession.document();
    return new NodeResponse(status, document.put(name, value), text, reason);
  }

  public boolean isDone() {
    return status >= HttpStatus.SC_OK && status < HttpStatus.SC_REDIRECTION;
  }

  public Exit exit() {
    if (isDone()) return Exit.DONE;
    return switch (status) {
      case HttpStatus.SC_BAD_REQUEST -> Exit.USAGE;
      case HttpStatus.SC_SERVICE_UNAVAILABLE -> Exit.UNREACHABLE;
      case UNCHANGED -> Exit.TRY_AGAIN;
      default -> Exit.REFUSED;
    };
  }

  /**
   * Returns the document for {@code --json}. After a failure, its field {@code error} has the
   * reason.
   */
  public JsonNode document() {
    if (isDone()) return tree;
    ObjectNode document = tree.isObject() ? tree.deepCopy() : NodeSession.document();
    if (!document.path("error").isTextual()) document.put("error", String.join("; ", reasons()));
    return document;
  }

  /** Returns the reasons of a failure, one per line. */
  public List<String> reasons() {
    if (tree.isNull() && text.isEmpty()) return List.of();
    List<String> reasons = new ArrayList<>();
    tree.path("refused").forEach(each -> reasons.add(each.asText()));
    if (reasons.isEmpty() && tree.path("error").isTextual())
      reasons.add(tree.path("error").asText());
    if (reasons.isEmpty()) reasons.add(text.isBlank() ? "HTTP status " + status : text.strip());
    if (status == HttpStatus.SC_UNAUTHORIZED)
      reasons.add("Name a user with --user NAME --secret-file FILE.");
    if (status == HttpStatus.SC_UPGRADE_REQUIRED)
      reasons.add("Use https with --node https://HOST:PORT --ca FILE.");
    return reasons;
  }
}
