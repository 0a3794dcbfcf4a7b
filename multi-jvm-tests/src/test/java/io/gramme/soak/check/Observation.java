package io.gramme.soak.check;

import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry.Write;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Span;
import java.util.List;
import java.util.Optional;

/**
 * The result of one read, with the writes that can explain it.
 *
 * @param possible writes that can have taken effect before the end of the read
 * @param required those among them that the read must reflect
 */
record Observation(
    Key key, int node, Span span, Content content, List<Write> possible, List<Write> required) {

  /** The observation of a read that can miss any write. */
  static Observation stale(Key key, int node, Span span, Content content, List<Write> writes) {
    List<Write> possible =
        writes.stream()
            .filter(write -> write.exchange().outcome().mayHaveEffect())
            .filter(write -> !span.precedes(write.span()))
            .toList();
    return new Observation(key, node, span, content, possible, List.of());
  }

  /** The same read if it must reflect all writes that were acknowledged before it began. */
  Observation current() {
    List<Write> acknowledged =
        possible.stream().filter(it -> it.hasSucceeded() && it.span().precedes(span)).toList();
    return reflecting(acknowledged);
  }

  /** The same read if it must reflect some writes. */
  Observation reflecting(List<Write> writes) {
    return new Observation(key, node, span, content, possible, writes);
  }

  /** Whether no write can take effect during the read. */
  boolean isAtRest() {
    return required.size() == possible.size();
  }

  /** The same read with one of its values. */
  Observation showingOnly(String value) {
    return new Observation(key, node, span, new Content(List.of(value), 0), possible, required);
  }

  boolean shows(String value) {
    return content.values().contains(value);
  }

  /** The write of a value. */
  Optional<Write> writeOf(String value) {
    return possible.stream()
        .filter(write -> write.change().hasValue() && write.change().value().equals(value))
        .findFirst();
  }

  Violation violation(Violation.Type type, String reason) {
    Object shown = key.kind() == Key.Kind.COUNTER ? content.count() : content.values();
    return new Violation(
        type, key, "n%d returns %s at %s; %s".formatted(node, shown, Evidence.of(span), reason));
  }
}
