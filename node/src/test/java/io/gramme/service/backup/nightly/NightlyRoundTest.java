package io.gramme.service.backup.nightly;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One node with the schedule 02:30. It begins at 02:00 of the second day, after a complete run. */
class NightlyRoundTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final List<String> runs = new ArrayList<>();
  private NightlyRound round = NightlyRound.NONE;
  private Instant now = time("02T02:00");
  private Instant lastComplete = time("01T02:30");
  private Duration uptime = Duration.ZERO;
  private boolean isInitiator = true;
  private boolean isPromising = true;
  private boolean hasRoom = true;

  @Test
  void runsOnceEachNight() {
    passUntil("04T12:00");
    assertThat(runs).containsExactly("02T02:30", "03T02:30", "04T02:30");
  }

  @Test
  void runsAtOnceInRingWithoutBackup() {
    lastComplete = Instant.MIN;
    passUntil("02T12:00");
    assertThat(runs).containsExactly("02T02:00", "02T02:30");
  }

  @Test
  void repeatsNoRunAfterRestart() {
    passUntil("02T02:31");
    round = NightlyRound.NONE;
    passUntil("02T12:00");
    assertThat(runs).containsExactly("02T02:30");
  }

  @Test
  void makesOneRunForAllMissedNights() {
    now = time("09T11:00");
    passUntil("09T23:00");
    assertThat(runs).containsExactly("09T11:00");
  }

  @Test
  void repeatsNoRunWhenClockStepsBack() {
    passUntil("02T02:45");
    now = time("02T02:15");
    passUntil("03T03:00");
    assertThat(runs).containsExactly("02T02:30", "03T02:30");
  }

  @Test
  void waitsForMemberThatRestarts() {
    isPromising = false;
    passUntil("02T02:40");
    isPromising = true;
    passUntil("02T12:00");
    assertThat(runs).containsExactly("02T02:40");
  }

  @Test
  void backsUpOthersOnceWhileMemberIsDownAndAllWhenItReturns() {
    isPromising = false;
    passUntil("03T09:00");
    isPromising = true;
    passUntil("03T23:00");
    assertThat(runs).containsExactly("02T03:00", "03T03:00", "03T09:00");
  }

  @Test
  void beginsToWaitWhenItReplacesTheInitiator() {
    isInitiator = false;
    passUntil("02T05:00");
    isInitiator = true;
    isPromising = false;
    passUntil("02T12:00");
    assertThat(runs).containsExactly("02T05:30");
  }

  @Test
  void limitsFailedRunsOfOneNight() {
    hasRoom = false;
    passUntil("03T02:45");
    assertThat(runs).containsExactly("02T02:30", "02T03:00", "02T03:30", "03T02:30");
  }

  private void passUntil(String end) {
    while (now.isBefore(time(end))) {
      check();
      now = now.plus(MINUTE);
      uptime = uptime.plus(MINUTE);
    }
  }

  private void check() {
    round = round.onTime(LocalTime.of(2, 30), now);
    if (!round.isDue(lastComplete)) return;
    NightlyRound.Step step = round.onOutlook(isInitiator, isPromising, uptime);
    round = step.next();
    if (!step.startsRun()) return;
    runs.add(now.toString().substring("2027-01-".length(), "2027-01-02T02:30".length()));
    if (isPromising && hasRoom) lastComplete = now;
    round = round.onRunEnded(uptime);
  }

  private static Instant time(String dayAndMinute) {
    return Instant.parse("2027-01-" + dayAndMinute + ":00Z");
  }
}
