package io.gramme.repair.reaping;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.repair.reaping.ReapSchedule.Page;
import io.gramme.repair.reaping.ReapSchedule.Proof;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReapScheduleTest {

  private static final long NOW = 1_000_000;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Proof MORE = new Proof(Blob.utf8("next"), 100);
  private static final Proof LAST = new Proof(Blob.EMPTY, 100);

  @Test
  void beginsTheNextPageWhileTheFirstOneWaits() {
    ReapSchedule schedule = schedule(1_000);
    Page first = schedule.onTick(NOW).get(0);
    assertThat(schedule.onProven(first, MORE, NOW))
        .singleElement()
        .matches(page -> page.partition() == first.partition() && page.after().equals(MORE.next()));
  }

  @Test
  void returnsToTheFirstPageOnlyAfterAllRoundsHaveStopped() {
    ReapSchedule schedule = schedule(1_000);
    Page first = schedule.onTick(NOW).get(0);
    Page second = schedule.onProven(first, MORE, NOW).get(0);
    assertThat(schedule.onProven(second, LAST, NOW)).isEmpty();
    schedule.onStopped(first);
    assertThat(schedule.onTick(2 * NOW)).isEmpty();
    schedule.onStopped(second);
    assertThat(schedule.onTick(2 * NOW)).extracting(Page::after).containsExactly(Blob.EMPTY);
  }

  @Test
  void repeatsAFailedPageWhileEarlierOnesWait() {
    ReapSchedule schedule = schedule(1_000);
    Page second = schedule.onProven(schedule.onTick(NOW).get(0), MORE, NOW).get(0);
    schedule.onFailed(second);
    schedule.onStopped(second);
    assertThat(untilRetry(schedule)).extracting(Page::after).containsExactly(MORE.next());
  }

  @Test
  void leavesAFailedFirstPageToTheNextScan() {
    ReapSchedule schedule = schedule(1_000);
    Page first = schedule.onTick(NOW).get(0);
    schedule.onFailed(first);
    schedule.onStopped(first);
    assertThat(untilRetry(schedule)).isEmpty();
  }

  @Test
  void continuesBehindTombstonesThatAPrimaryLacks() {
    ReapSchedule schedule = schedule(1_000);
    Page first = schedule.onTick(NOW).get(0);
    schedule.onSkipped(first, MORE.next());
    schedule.onStopped(first);
    assertThat(schedule.onTick(NOW)).extracting(Page::after).containsExactly(MORE.next());
  }

  @Test
  void beginsFourTimesTheLimitOfRoundsPerTick() {
    ReapSchedule schedule = schedule(2);
    Deque<Page> proving = new ArrayDeque<>(schedule.onTick(NOW));
    int rounds = 0;
    for (; !proving.isEmpty() && rounds < 100; rounds++) {
      assertThat(proving).hasSizeLessThanOrEqualTo(2);
      proving.addAll(schedule.onProven(proving.removeFirst(), MORE, NOW));
    }
    assertThat(rounds).isEqualTo(8);
  }

  @Test
  void beginsNoRoundWhileWaitingOnesFillTheirMemory() {
    ReapSchedule schedule = schedule(1);
    List<Page> pages = schedule.onTick(NOW);
    Proof large = new Proof(MORE.next(), 32 << 20);
    assertThat(schedule.onProven(pages.get(0), large, NOW)).isEmpty();
    schedule.onStopped(pages.get(0));
    assertThat(schedule.onTick(NOW)).hasSize(1);
  }

  private static ReapSchedule schedule(int roundsLimit) {
    ReapSchedule schedule =
        new ReapSchedule(
            new NodeId("ann"),
            new TombstoneSettings(MINUTE, MINUTE, MINUTE, 256, roundsLimit),
            ReapSchedule.Capacity.of(2, 256 << 20));
    schedule.onRing(Ring.of(RingVersion.first(List.of(Member.of(new NodeId("ann"))), 8, 1)));
    return schedule;
  }

  private static List<Page> untilRetry(ReapSchedule schedule) {
    List<Page> pages = new ArrayList<>();
    for (int i = 0; i < ReapSchedule.RETRY_TICKS; i++) pages.addAll(schedule.onTick(NOW));
    return pages;
  }
}
