package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.documents.ErrorReason;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The result of a write or delete. With a condition, and in a consistent type, it states whether
 * the key has changed. The commands never repeat a write, because it could take effect twice.
 */
record WriteResult(ObjectPath key, ObjectResponse response, boolean hasCondition) {

  private static final String UNKNOWN =
      "The outcome is unknown: read the key before you retry the command.";

  /** The failure of a write without a response. */
  static NodeUnreachableException withoutResponse(NodeUnreachableException cause) {
    return cause.isSent()
        ? new NodeUnreachableException(cause.getMessage() + ". " + UNKNOWN)
        : cause;
  }

  /**
   * @param verb the first word of the sentence for a success
   */
  NodeResponse described(String verb) {
    return response.isDone() ? done(verb) : failure();
  }

  /** The result of a response that is no success. */
  NodeResponse failure() {
    if (isConflict())
      return NodeResponse.text(response.status(), conflict()).with("outcome", "conflict");
    if (isUnchanged())
      return NodeResponse.text(NodeResponse.UNCHANGED, reason() + " Nothing was changed.")
          .with("outcome", "unchanged");
    return isUnknown()
        ? NodeResponse.text(HttpStatus.SC_SERVICE_UNAVAILABLE, reason() + " " + UNKNOWN)
        : response.refusal();
  }

  private NodeResponse done(String verb) {
    ObjectNode document = NodeSession.document();
    response.revision().ifPresent(revision -> document.put("revision", revision));
    String revision = document.has("revision") ? " with revision " + document.get("revision") : "";
    return NodeResponse.of(document.put("done", verb + " " + key + revision + "."));
  }

  private boolean isConflict() {
    return response.status() == HttpStatus.SC_PRECONDITION_FAILED
        && (response.isConsistent() || hasCondition && response.reason() != ErrorReason.OTHER);
  }

  private boolean isUnchanged() {
    if (response.isConsistent()) return response.header("retry-after").isPresent();
    return hasCondition
        && (response.reason() == ErrorReason.NOT_READY
            || response.reason() == ErrorReason.OVERLOADED);
  }

  /** A proxy can fail after the node has received the write. */
  private boolean isUnknown() {
    return response.status() == HttpStatus.SC_SERVICE_UNAVAILABLE
        ? response.isConsistent() || hasCondition
        : response.status() == HttpStatus.SC_BAD_GATEWAY
            || response.status() == HttpStatus.SC_GATEWAY_TIMEOUT;
  }

  private String conflict() {
    boolean isPresent = response.reason() == ErrorReason.EXISTS;
    return key
        + (isPresent ? " has a value." : " has changed or has expired since it was read.")
        + " Nothing was changed.";
  }

  private String reason() {
    return response.isConsistent() || response.status() == HttpStatus.SC_SERVICE_UNAVAILABLE
        ? response.text().strip() + "."
        : "A proxy has responded with " + response.status() + ".";
  }
}
