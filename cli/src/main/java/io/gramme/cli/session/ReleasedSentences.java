package io.gramme.cli.session;

import io.gramme.documents.ErrorReason;
import io.gramme.documents.StagedList;
import java.util.Map;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Reads the sentences of versions up to 0.3.0, which send neither reasons nor kinds. No other class
 * reads a sentence of a node.
 */
public final class ReleasedSentences {

  private ReleasedSentences() {}

  static ErrorReason reasonOf(int status, String sentence) {
    if (status == HttpStatus.SC_NOT_FOUND)
      return switch (sentence.strip()) {
        case "not found" -> ErrorReason.NOT_FOUND;
        case "no such resource" -> ErrorReason.UNKNOWN_ROUTE;
        default -> ErrorReason.OTHER;
      };
    if (status == HttpStatus.SC_PRECONDITION_FAILED)
      return sentence.startsWith("If-None-Match") ? ErrorReason.EXISTS : ErrorReason.CHANGED;
    return status == HttpStatus.SC_SERVICE_UNAVAILABLE && sentence.startsWith("not ready")
        ? ErrorReason.NOT_READY
        : ErrorReason.OTHER;
  }

  /** The kind of a staged change; empty for one of a released node that is no join or leave. */
  public static String kindOf(StagedList.Change change) {
    if (!change.kind().isEmpty()) return change.kind();
    return Map.of(change.node() + " joins", "join", change.node() + " leaves", "leave")
        .getOrDefault(change.text(), "");
  }
}
