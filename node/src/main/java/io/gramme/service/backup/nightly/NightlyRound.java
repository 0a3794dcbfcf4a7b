package io.gramme.service.backup.nightly;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides when one node starts the runs of one night. A night lasts from the time of the schedule
 * until that time of the next day, so a missed run is made up for once.
 *
 * <p>A run that cannot be complete first waits, because members usually return soon. It then backs
 * up the members that it reaches, but only once: further such runs would only fill their disks.
 *
 * @param night the time at which it began
 * @param runs the number of runs that this node has made in it
 * @param waitingSince the end of the last run; before the first, the time since which this node
 *     would start one. By the clock of {@link #onOutlook}
 */
record NightlyRound(Instant night, int runs, Optional<Duration> waitingSince) {

  static final NightlyRound NONE = new NightlyRound(Instant.MIN, 0, Optional.empty());

  static final int MAX_RUNS = 3;

  /** The wait for absent members, and the pause after an incomplete run. */
  static final Duration WAIT = Duration.ofMinutes(30);

  /** The next state, and whether the node starts a run now. */
  record Step(NightlyRound next, boolean startsRun) {}

  /** The round of the night that includes a time. */
  NightlyRound onTime(LocalTime at, Instant now) {
    Instant today = now.atOffset(ZoneOffset.UTC).with(at).toInstant();
    Instant begin = today.isAfter(now) ? today.minus(1, ChronoUnit.DAYS) : today;
    return begin.equals(night) ? this : new NightlyRound(begin, 0, Optional.empty());
  }

  /**
   * Whether the night still needs a run.
   *
   * @param lastComplete the time of this node's backup in the last complete run of any initiator,
   *     also the command line; {@link Instant#MIN} without one
   */
  boolean isDue(Instant lastComplete) {
    return runs < MAX_RUNS && lastComplete.isBefore(night);
  }

  /**
   * Decides a night that {@link #isDue}.
   *
   * @param uptime the time of a clock that never jumps
   */
  Step onOutlook(boolean isInitiator, boolean isPromising, Duration uptime) {
    if (!isInitiator) return new Step(runs == 0 ? waiting(Optional.empty()) : this, false);
    Duration since = waitingSince.orElse(uptime);
    boolean hasWaited = uptime.minus(since).compareTo(WAIT) >= 0;
    return new Step(
        waiting(Optional.of(since)),
        runs == 0 ? isPromising || hasWaited : isPromising && hasWaited);
  }

  NightlyRound onRunEnded(Duration uptime) {
    return new NightlyRound(night, runs + 1, Optional.of(uptime));
  }

  private NightlyRound waiting(Optional<Duration> since) {
    return new NightlyRound(night, runs, since);
  }
}
