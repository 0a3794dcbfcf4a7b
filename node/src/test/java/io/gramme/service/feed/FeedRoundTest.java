package io.gramme.service.feed;

import static io.gramme.service.feed.FollowedRing.ANN;
import static io.gramme.service.feed.FollowedRing.BOB;
import static io.gramme.service.feed.FollowedRing.CAT;
import static io.gramme.service.feed.FollowedRing.keysOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.replica.changes.ChangeProtocol.Reason;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.feed.Feeds.Change;
import io.gramme.service.feed.Feeds.Gone;
import io.gramme.service.feed.Feeds.InvalidCursor;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.Refused;
import io.gramme.service.feed.Feeds.Unreadable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The keys of a page, its limits, and members or reads that fail. */
class FeedRoundTest {

  private final FollowedRing ring = new FollowedRing(1, ANN, BOB, CAT);
  private final Cursor start = ring.begin();

  @Test
  void returnsEachKeyOnceAndThenNothing() {
    ring.write("a", "b", "a", "reaped");
    ring.sizes.remove("reaped");
    Page page = ring.page(start);
    assertThat(keysOf(page)).containsExactly("a", "b", "reaped");
    assertThat(page.changes()).map(Change::isDeleted).containsExactly(false, false, true);
    assertThat(page.isComplete()).isTrue();
    assertThat(ring.reads).hasSize(3).allMatch(read -> read.options().pr().equals(Quorum.QUORUM));
    assertThat(ring.page(page.cursor()).changes()).isEmpty();
    assertThat(ring.page(start).changes()).isEqualTo(page.changes());
  }

  @Test
  void firstCursorSkipsEarlierChanges() {
    ring.write("before");
    Cursor cursor = ring.begin();
    ring.write("after");
    assertThat(keysOf(ring.page(cursor))).containsExactly("after");
  }

  @Test
  void passesEntriesOfOneWriteInAllLogsDespiteClocks() {
    for (NodeId node : List.of(ANN, BOB, CAT))
      for (String key : List.of("a", "b")) ring.log(node).add(key, node.hashCode());
    Page first = ring.page(start, 1);
    Page second = ring.page(first.cursor(), 1);
    assertThat(List.of(keysOf(first), keysOf(second))).containsExactly(List.of("a"), List.of("b"));
    assertThat(first.isComplete()).isFalse();
    assertThat(second.isComplete()).isTrue();
  }

  @Test
  void stopsAtEndOfResponseThatWasCut() {
    ring.entriesLimit = 2;
    for (String key : List.of("a", "b", "c")) ring.log(ANN).add(key, 1);
    ring.log(BOB).add("c", 2);
    assertThat(keysOf(ring.page(start))).containsExactly("a", "b");
  }

  @Test
  void readsSixteenKeysAtOnce() {
    ring.write(names(300));
    assertThat(ring.page(start, 200).changes()).hasSize(200);
    assertThat(ring.maxReadsInFlight).isEqualTo(PageKeys.MAX_READS);
  }

  @Test
  void endsAfterFourMebibytesWithoutReadingAhead() {
    ring.write(names(20));
    ring.sizes.replaceAll((key, size) -> 1 << 20);
    assertThat(ring.page(start).changes()).hasSize(4);
    assertThat(ring.reads).hasSize(4);
  }

  @Test
  void keyLargerThanPageEndsItsPage() {
    ring.write("huge", "next");
    ring.sizes.put("huge", 5 << 20);
    Page page = ring.page(start);
    assertThat(keysOf(page)).containsExactly("huge");
    assertThat(keysOf(ring.page(page.cursor()))).containsExactly("next");
  }

  @Test
  void endsEarlyWithSomeChangeWhenMemoryIsShort() {
    ring.write(names(100));
    ring.isMemoryShort = true;
    assertThat(ring.page(start).changes()).hasSizeBetween(1, 99);
  }

  @Test
  void pausesBeforeUnreadableKeyAndNamesIt() {
    ring.write("a", "b", "c");
    ring.unreadable.add("b");
    Page page = ring.page(start);
    assertThat(keysOf(page)).containsExactly("a");
    assertThat(page.isComplete()).isFalse();
    assertThat(ring.outcome(page.cursor()))
        .isEqualTo(new Unreadable(Blob.utf8("b"), FollowedRing.NO_QUORUM));
    ring.unreadable.clear();
    assertThat(keysOf(ring.page(page.cursor()))).containsExactly("b", "c");
  }

  @Test
  void otherLogsContinueWhileOneIsPaused() {
    for (String key : names(200)) ring.log(ANN).add(key, 1);
    ring.log(BOB).add("later", 2);
    ring.unreadable.add("k0");
    assertThat(keysOf(ring.page(start))).containsExactly("later");
  }

  @Test
  void endsAtDeadlineWhenReadNeverReturns() {
    ring.write("a", "b", "c");
    ring.hanging.add("b");
    long before = ring.nowMillis;
    Page page = ring.page(start);
    assertThat(ring.nowMillis - before).isEqualTo(FollowedRing.TIMEOUT.toMillis());
    assertThat(keysOf(page)).containsExactly("a");
    assertThat(ring.outcome(page.cursor()))
        .isEqualTo(new Unreadable(Blob.utf8("b"), new Refusal.TimedOut()));
  }

  @Test
  void waitsForPausedMemberOnlyUntilItIsSilent() {
    ring.write("a");
    ring.paused.add(CAT);
    long before = ring.nowMillis;
    Page page = ring.page(start);
    assertThat(keysOf(page)).containsExactly("a");
    assertThat(page.isComplete()).isFalse();
    ring.silent.add(CAT);
    assertThat(ring.page(page.cursor()).changes()).isEmpty();
    assertThat(ring.nowMillis - before).isEqualTo(FollowedRing.REPLICA_TIMEOUT.toMillis());
    ring.paused.clear();
    ring.silent.clear();
    assertThat(keysOf(ring.page(page.cursor()))).containsExactly("a");
  }

  @Test
  void keepsPositionOfMemberThatRefusesOrHasAnotherNVal() {
    ring.log(ANN).add("a", 1);
    ring.log(BOB).add("b", 1);
    ring.log(CAT).add("c", 2);
    ring.refusals.put(BOB, Reason.STORE_FAILED);
    ring.otherNVal.put(CAT, 1);
    Page page = ring.page(start);
    assertThat(keysOf(page)).containsExactly("a");
    for (Digest node : List.of(Digest.of(BOB), Digest.of(CAT)))
      assertThat(page.cursor().places()).containsEntry(node, start.places().get(node));
  }

  @Test
  void refusesEmptyPageAtNodeThatIsCutOff() {
    ring.down.add(BOB);
    assertThat(ring.page(start).changes()).isEmpty();
    ring.paused.add(CAT);
    assertThat(ring.outcome(start)).isEqualTo(notReady("cannot read the change logs of bob, cat"));
    ring.down.add(CAT);
    assertThat(ring.outcome(start)).isEqualTo(notReady("cannot read the change logs of bob, cat"));
  }

  @Test
  void waitsForSilentMembersBeforeItRefusesEmptyPage() {
    ring.silent.addAll(List.of(BOB, CAT));
    for (int order = 0; order < 20; order++) assertThat(ring.page(start).changes()).isEmpty();
  }

  @Test
  void largerSideOfSplitReturnsEmptyPage() {
    FollowedRing five = new FollowedRing(1, ANN, BOB, CAT, FollowedRing.DAN, FollowedRing.EVE);
    Cursor cursor = five.begin();
    five.down.addAll(List.of(ANN, BOB));
    assertThat(five.page(cursor).isComplete()).isFalse();
    five.down.add(CAT);
    assertThat(five.outcome(cursor)).isInstanceOf(Refused.class);
  }

  @Test
  void refusesWhenNoLogResponds() {
    ring.paused.addAll(List.of(ANN, BOB, CAT));
    assertThat(ring.outcome(start))
        .isEqualTo(notReady("cannot read the change logs of ann, bob, cat"));
  }

  @Test
  void firstCursorNeedsAllButMinorityOfLogs() {
    ring.down.add(CAT);
    assertThat(ring.begin().lost()).containsExactly(Digest.of(CAT));
    ring.paused.add(BOB);
    assertThat(ring.run(Optional.empty(), 1))
        .isEqualTo(notReady("cannot read the change logs of bob, cat"));
  }

  @Test
  void stopsAskingSilentMembersLongBeforeTheTimeout() {
    ring.timeout = Duration.ofMinutes(1);
    ring.paused.addAll(List.of(BOB, CAT));
    long before = ring.nowMillis;
    assertThat(ring.run(Optional.empty(), 1))
        .isEqualTo(notReady("cannot read the change logs of bob, cat"));
    assertThat(ring.nowMillis - before).isEqualTo(FeedRound.LONGEST_ASKING.toMillis());
  }

  @Test
  void firstCursorWaitsUntilEveryMemberLogs() {
    ring.refusals.put(CAT, Reason.NOT_LOGGED);
    assertThat(ring.run(Optional.empty(), 1))
        .isEqualTo(notReady("cat does not log the changes of this bucket yet"));
  }

  @Test
  void rejectsForeignAndDamagedCursors() {
    assertThat(ring.run(Optional.of(start.text().substring(1)), 1))
        .isEqualTo(new InvalidCursor("the cursor is damaged or incomplete"));
    ring.bucket = new Bucket("other", ring.bucket.name());
    assertThat(ring.outcome(start))
        .isEqualTo(new InvalidCursor("the cursor belongs to another bucket"));
    ring.root = RingId.NONE;
    assertThat(ring.outcome(start))
        .isEqualTo(new InvalidCursor("the cursor belongs to another ring"));
  }

  @Test
  void reportsMissingChangesForACursorFromBeforeARestore() {
    ring.root = RingIdentity.of(ring.root).restored(Instant.EPOCH, 1).root();
    assertThat(ring.outcome(start)).isInstanceOf(Gone.class);
  }

  private static Outcome notReady(String why) {
    return new Refused(new Refusal.NotReady(why));
  }

  private static String[] names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "k" + i).toArray(String[]::new);
  }
}
