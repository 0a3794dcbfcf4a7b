package io.gramme.simulation.latency;

/** What the histories with an illness count. */
enum LatencyEvent {
  TIMED_REQUESTS,
  SLOW_AT_ONSET,

  SECOND_COPIES,
  HINTS_FOR_SLOW_MEMBERS
}
