package io.gramme.replica.hints;

import io.gramme.core.model.Key;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hints of one target that the ring refuses, because their node has left it.
 *
 * @param first the keys of the first few
 */
record RefusedHints(long count, List<Key> first) {

  static final RefusedHints NONE = new RefusedHints(0, List.of());

  private static final int MAX_NAMED = 20;

  RefusedHints with(Key key) {
    return new RefusedHints(
        count + 1,
        count < MAX_NAMED ? Stream.concat(first.stream(), Stream.of(key)).toList() : first);
  }

  /** The state for operators, who may lack the permission to list keys. */
  String text() {
    return count
        + " refused: this node is outside the ring, so they could bring back deleted values";
  }

  /** The keys, for the log. */
  String keys() {
    return first.stream()
        .map(Key::path)
        .collect(Collectors.joining(", ", "", count > MAX_NAMED ? ", and more" : ""));
  }
}
