package io.gramme.simulation;

import io.gramme.core.model.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The events of a history as text. It builds them only on request, because few are ever read. */
final class Trace {

  private record Line(Optional<Key> key, String text) {}

  private final Timeline timeline;
  private final List<Line> lines = new ArrayList<>();
  private boolean isKept;

  Trace(Timeline timeline) {
    this.timeline = timeline;
  }

  void keep() {
    isKept = true;
  }

  void note(Supplier<String> what) {
    if (isKept) add(Optional.empty(), what.get());
  }

  void note(Key key, Supplier<String> what) {
    if (isKept) add(Optional.of(key), key.name().text() + ": " + what.get());
  }

  private void add(Optional<Key> key, String text) {
    lines.add(new Line(key, "%9d ms  %s".formatted(timeline.nowMillis(), text)));
  }

  /** The events that concern one key or none; all events if there is no key. */
  String textOf(Optional<Key> key) {
    return lines.stream()
        .filter(line -> key.isEmpty() || line.key().isEmpty() || line.key().equals(key))
        .map(Line::text)
        .collect(Collectors.joining("\n"));
  }
}
