package io.gramme.request.coordination.running;

import java.time.Duration;

/**
 * The mailbox, the timers and the clock of a {@link Coordinator}. Only its thread calls them,
 * except for {@link #enqueue}.
 */
public interface RequestHost {

  /** Delivers an event after those that already wait, perhaps to a later request. Thread-safe. */
  void enqueue(RequestEvent.Input event);

  /** Delivers an event after a delay. An earlier timer with this key delivers nothing any more. */
  void startTimer(Object key, RequestEvent.Input event, Duration delay);

  /** A clock that never goes back, as {@link System#nanoTime}. */
  long nanoTime();

  /** Cancels all timers and reports to {@link RunningRequests#onEnded} that a request has ended. */
  void end(long request);
}
