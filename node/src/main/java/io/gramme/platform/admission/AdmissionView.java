package io.gramme.platform.admission;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The state of admission control, for operators.
 *
 * @param rate slices per second that background work may use
 * @param reason for this rate
 * @param signals the measurements of the last evaluation, at most one second old
 * @param throttledFor the time since the rate was reduced below its maximum; zero if it is not
 *     reduced
 * @param queues the queue of each kind of work
 */
public record AdmissionView(
    int rate,
    RateReason reason,
    LoadSignals signals,
    Duration throttledFor,
    Map<WorkKind, Queue> queues) {

  /**
   * The queue of one kind of work.
   *
   * @param waiting requests without an answer
   * @param granted slices since the node started
   * @param refused requests since the node started that found the queue full
   */
  public record Queue(int waiting, long granted, long refused) {

    static final Queue EMPTY = new Queue(0, 0, 0);

    Queue grantedOne() {
      return new Queue(waiting, granted + 1, refused);
    }

    Queue refusedOne() {
      return new Queue(waiting, granted, refused + 1);
    }

    Queue with(int nowWaiting) {
      return new Queue(nowWaiting, granted, refused);
    }
  }

  public AdmissionView {
    queues = Collections.unmodifiableMap(new EnumMap<>(queues));
  }
}
