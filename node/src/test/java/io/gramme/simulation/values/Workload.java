package io.gramme.simulation.values;

import io.gramme.simulation.Timeline;
import io.gramme.simulation.values.ValueScenario.Pause;

/** The remaining operations of all clients, and their common pauses. */
final class Workload {

  private final Timeline timeline;
  private final Pause pause;
  private int left;
  private int tags;
  private long resumeMillis;

  Workload(ValueScenario scenario, Timeline timeline) {
    this.timeline = timeline;
    this.pause = scenario.pause();
    this.left = scenario.operations();
  }

  /**
   * Takes one operation.
   *
   * @return false if none is left
   */
  boolean takeOperation() {
    if (left-- <= 0) return false;
    if (left > 0 && left % pause.every() == 0) resumeMillis = timeline.nowMillis() + pause.millis();
    return true;
  }

  /** The rest of the current pause. */
  long restMillis() {
    return Math.max(0, resumeMillis - timeline.nowMillis());
  }

  boolean isDone() {
    return left <= 0;
  }

  /** A unique number for a value. */
  int nextTag() {
    return ++tags;
  }
}
