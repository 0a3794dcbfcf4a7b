package io.gramme.service.feed;

import static io.gramme.service.feed.FollowedRing.ANN;
import static io.gramme.service.feed.FollowedRing.BOB;
import static io.gramme.service.feed.FollowedRing.CAT;
import static io.gramme.service.feed.FollowedRing.DAN;
import static io.gramme.service.feed.FollowedRing.EVE;
import static io.gramme.service.feed.FollowedRing.keysOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.service.feed.Feeds.Gone;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.Refused;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The faults after which a feed continues, and those after which changes may be missing. */
class FeedProgressTest {

  private final FollowedRing ring = new FollowedRing(1, ANN, BOB, CAT);
  private final Cursor start = ring.begin();

  @Test
  void readsNewLogFromItsBeginningAndThenForgetsTheLoss() {
    ring.wipe(BOB);
    ring.log(BOB).add("repaired", 1);
    Page page = ring.page(start);
    assertThat(keysOf(page)).containsExactly("repaired");
    ring.wipe(CAT);
    assertThat(ring.page(page.cursor()).isComplete()).isTrue();
  }

  @Test
  void remembersTheLossUntilTheNewLogNamesAllKeysOfItsNode() {
    ring.wipe(BOB);
    ring.log(BOB).isRefilling = true;
    Page page = ring.page(start);
    assertThat(page.isComplete()).isFalse();
    ring.wipe(CAT);
    assertGone(ring.outcome(page.cursor()), Gone.Cause.LOST_LOGS);
  }

  @Test
  void isGoneAfterTwoLossesWithoutCompletePage() {
    ring.wipe(BOB);
    ring.down.add(CAT);
    Cursor cursor = ring.page(start).cursor();
    ring.down.clear();
    ring.wipe(CAT);
    assertThat(ring.outcome(cursor))
        .isEqualTo(
            new Gone(
                Gone.Cause.LOST_LOGS,
                "changes may be missing: the change logs of bob, cat are lost, and a key may have"
                    + " only 3 replicas"));
  }

  @Test
  void countsLowestNumberOfReplicas() {
    ring.nVal = 1;
    Cursor cursor = ring.page(start).cursor();
    ring.nVal = 3;
    ring.wipe(BOB);
    assertGone(ring.outcome(cursor), Gone.Cause.LOST_LOGS);
  }

  @Test
  void singleNodeHasOneReplica() {
    FollowedRing single = new FollowedRing(1, ANN);
    Cursor cursor = single.begin();
    single.wipe(ANN);
    assertGone(single.outcome(cursor), Gone.Cause.LOST_LOGS);
  }

  @Test
  void isGoneOnlyIfUnreadEntriesWereTrimmed() {
    ring.write("a");
    Cursor cursor = ring.page(start).cursor();
    ring.log(BOB).trimAll();
    assertThat(ring.page(cursor).isComplete()).isTrue();
    assertGone(ring.outcome(start), Gone.Cause.TRIMMED);
  }

  @Test
  void trimmedLogOfMemberThatWasDownAtFirstCursorIsOneLoss() {
    ring.write("old");
    ring.log(CAT).trimAll();
    ring.down.add(CAT);
    Cursor cursor = ring.begin();
    ring.down.clear();
    assertThat(ring.page(cursor).isComplete()).isTrue();
  }

  @Test
  void continuesWhenTrimmingOvertakesConsumerInLostLog() {
    ring.write("old", "older");
    ring.down.add(CAT);
    Cursor cursor = ring.begin();
    ring.down.clear();
    cursor = ring.page(cursor, 1).cursor();
    ring.log(CAT).trimAll();
    assertThat(ring.page(cursor).isComplete()).isTrue();
  }

  @Test
  void asksOnlyJoinedNodeForAllItsKeys() {
    ring.change(ANN, BOB, CAT, DAN);
    ring.page(start);
    assertThat(ring.log(DAN).isRefillRequested).isTrue();
    assertThat(ring.log(ANN).isRefillRequested).isFalse();
  }

  @Test
  void consumerThatBeginsWhileMemberIsDownRequestsNoKeysOfItsKnownLog() {
    ring.write("read");
    ring.page(start);
    ring.down.add(CAT);
    Cursor cursor = ring.begin();
    ring.down.clear();
    ring.log(CAT).add("new", 1);
    assertThat(keysOf(ring.page(cursor))).containsExactly("new");
    assertThat(ring.log(CAT).isRefillRequested).isFalse();
  }

  @Test
  void asksMemberThatWasDownAtFirstCursorForAllKeysOfItsNewLog() {
    ring.down.add(CAT);
    Cursor cursor = ring.begin();
    ring.wipe(CAT);
    ring.down.clear();
    ring.page(cursor);
    assertThat(ring.log(CAT).isRefillRequested).isTrue();
  }

  @Test
  void asksMemberThatWasDownAtFirstCursorForAllKeysOfUnknownLog() {
    ring.seen = new SeenLogs();
    ring.down.add(CAT);
    Cursor cursor = ring.begin();
    ring.down.clear();
    ring.page(cursor);
    assertThat(ring.log(CAT).isRefillRequested).isTrue();
  }

  @Test
  void isGoneAfterFeedWasTurnedOff() {
    ring.feed++;
    assertGone(ring.outcome(start), Gone.Cause.TURNED_OFF);
  }

  @Test
  void survivesOneNodeThatLeavesButNotTwo() {
    ring.change(ANN, BOB, DAN);
    assertThat(ring.page(start).cursor().places()).doesNotContainKey(Digest.of(CAT));
    ring.change(ANN, DAN, EVE);
    assertGone(ring.outcome(start), Gone.Cause.LOST_LOGS);
  }

  @Test
  void countsNodesThatJoinedAndLeftBetweenPages() {
    ring.change(ANN, BOB, CAT, DAN, EVE);
    ring.change(ANN, BOB, CAT);
    assertGone(ring.outcome(start), Gone.Cause.LOST_LOGS);
  }

  @Test
  void readsLeavingNodeUnlessCursorHasSeenItsEnd() {
    ring.change(ANN, BOB, CAT, DAN);
    Cursor before = ring.page(start).cursor();
    RingVersion four = ring.current();
    ring.change(ANN, BOB, CAT);
    Cursor after = ring.page(before).cursor();
    List<Member> three = ring.current().members();
    ring.history.set(2, four.next(ANN, 1, three, RingProgress.none(four.id())));
    ring.log(DAN).add("d", 1);
    assertThat(keysOf(ring.page(before))).containsExactly("d");
    assertThat(ring.page(after).changes()).isEmpty();
  }

  @Test
  void nodesThatJoinedAreLostOnlyForOldCursor() {
    ring.change(ANN, BOB, CAT, DAN, EVE);
    assertThat(ring.page(start).isComplete()).isTrue();
    age(1);
    assertGone(ring.outcome(start), Gone.Cause.LOST_LOGS);
  }

  @Test
  void cursorAgesWhileJoinedNodesHaveNotResponded() {
    ring.change(ANN, BOB, CAT, DAN, EVE);
    ring.down.addAll(List.of(DAN, EVE));
    age(0.6);
    Cursor cursor = ring.page(start).cursor();
    age(0.6);
    assertGone(ring.outcome(cursor), Gone.Cause.LOST_LOGS);
  }

  @Test
  void gapInRingHistoryEndsOnlyOldCursor() {
    ring.change(ANN, BOB, CAT);
    ring.change(ANN, BOB, CAT);
    ring.history.remove(1);
    Cursor young = ring.page(start).cursor();
    age(1);
    assertGone(ring.outcome(start), Gone.Cause.RING_HISTORY);
    assertThat(ring.page(young).isComplete()).isTrue();
  }

  @Test
  void nodeWithEarlierRingRefusesUnlessRingWasRestored() {
    ring.change(ANN, BOB, CAT, DAN, EVE);
    Cursor cursor = ring.page(start).cursor();
    ring.history.remove(1);
    assertThat(ring.outcome(cursor)).isInstanceOf(Refused.class);
    ring.wipe(ANN, BOB, CAT);
    assertGone(ring.outcome(cursor), Gone.Cause.LOST_LOGS);
  }

  @Test
  void nodeWithEarlierRingCountsNoLogsOfNodesThatHaveLeft() {
    ring.change(ANN, BOB, CAT, DAN, EVE);
    ring.write("old");
    ring.log(DAN).trimAll();
    ring.log(EVE).trimAll();
    ring.change(ANN, BOB, CAT);
    Cursor cursor = ring.begin();
    ring.history.remove(2);
    assertThat(ring.outcome(cursor)).isInstanceOf(Refused.class);
  }

  private void age(double reapDelays) {
    ring.nowMillis += (long) (reapDelays * FollowedRing.REAP_DELAY.toMillis());
  }

  private static void assertGone(Outcome outcome, Gone.Cause cause) {
    assertThat(outcome)
        .isInstanceOfSatisfying(Gone.class, gone -> assertThat(gone.cause()).isEqualTo(cause));
  }
}
