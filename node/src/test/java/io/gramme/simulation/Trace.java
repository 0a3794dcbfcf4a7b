package io.gramme.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The events of a history in order. It always computes their hash, to compare two runs of one seed.
 * It stores the texts only on request, because most histories are never read.
 */
public final class Trace {

  /** The item of events that concern no key or all keys. */
  public static final int EVERYTHING = -1;

  private record Line(int item, String message) {}

  private final Timeline timeline;
  private final boolean keepsText;
  private final List<Line> lines = new ArrayList<>();
  private long hash = 17;

  public Trace(Timeline timeline, boolean keepsText) {
    this.timeline = timeline;
    this.keepsText = keepsText;
  }

  /**
   * Records an event.
   *
   * @param item number of the key, or {@link #EVERYTHING}
   * @param details numbers, names and texts, whose hashes are the same in every process
   */
  public void note(int item, String what, Object... details) {
    hash = hash * 31 + timeline.nowMillis();
    hash = hash * 31 + item;
    hash = hash * 31 + what.hashCode();
    for (Object detail : details) hash = hash * 31 + detail.hashCode();
    if (keepsText) lines.add(new Line(item, line(item, what, details)));
  }

  private String line(int item, String what, Object... details) {
    String millis = String.valueOf(timeline.nowMillis());
    StringBuilder line = new StringBuilder(" ".repeat(Math.max(0, 9 - millis.length())));
    line.append(millis).append(" ms  ");
    String key = item == EVERYTHING ? "" : "key " + item;
    line.append(key).append(" ".repeat(Math.max(1, 7 - key.length()))).append(what);
    for (Object detail : details) line.append(' ').append(detail);
    return line.toString();
  }

  long hash() {
    return hash;
  }

  /** All events, one per line. */
  public String message() {
    return lines.stream().map(Line::message).collect(Collectors.joining("\n"));
  }

  /** The events that concern one key. */
  String textOf(int item) {
    return lines.stream()
        .filter(line -> item == EVERYTHING || line.item() == item || line.item() == EVERYTHING)
        .map(Line::message)
        .collect(Collectors.joining("\n"));
  }
}
