package io.gramme.cluster.liveness;

import static io.gramme.cluster.liveness.DiskAnswers.AFTER_JOIN;
import static io.gramme.cluster.liveness.DiskAnswers.FIVE;
import static io.gramme.cluster.liveness.DiskAnswers.FOUR;
import static io.gramme.cluster.liveness.DiskAnswers.OLD;
import static io.gramme.cluster.liveness.DiskAnswers.RING;
import static io.gramme.cluster.liveness.DiskAnswers.afterJoin;
import static io.gramme.cluster.liveness.DiskAnswers.answer;
import static io.gramme.cluster.liveness.DiskAnswers.check;
import static io.gramme.cluster.liveness.DiskAnswers.current;
import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskCheckTest {

  @Test
  void setsDataAsideThatIsOlderThanAReapedDelete() {
    MemoryDisk disk = new MemoryDisk(new ReapMark(4, 4));
    assertThat(check(disk).mayUsePeers(List.of(current(BOB), current(CAT)), RING)).isFalse();
    assertThat(disk.setAsideReason()).contains("reap mark 4").contains("agreed on 7");
    assertThat(disk.isServing()).isFalse();
  }

  /** The node continues to answer probes until its actors have ended. */
  @Test
  void requestsToSetDataAsideOnce() {
    MemoryDisk disk = new MemoryDisk(new ReapMark(4, 4));
    DiskCheck check = check(disk);
    for (int i = 0; i < 3; i++)
      assertThat(check.mayUsePeers(List.of(current(BOB)), RING)).isFalse();
    assertThat(disk.requests()).isOne();
  }

  @Test
  void keepsCurrentData() {
    MemoryDisk disk = new MemoryDisk(new ReapMark(7, 6));
    assertThat(check(disk).mayUsePeers(List.of(current(BOB)), RING)).isTrue();
    assertThat(disk.setAsideReason()).isEmpty();
    assertThat(disk.isServing()).isTrue();
    assertThat(disk.mark()).isEqualTo(new ReapMark(7, 7));
  }

  @Test
  void newDirectoryStoresMarkOfRing() {
    MemoryDisk disk = new MemoryDisk(ReapMark.NEW);
    assertThat(check(disk).mayUsePeers(List.of(current(BOB)), RING)).isTrue();
    assertThat(disk.mark()).isEqualTo(new ReapMark(7, 7));
  }

  /** Otherwise a copy of it from before the first reaping would look like a new directory. */
  @Test
  void newDirectoryHasMarkWhenNodeBecomesMember() {
    MemoryDisk disk = new MemoryDisk(ReapMark.NEW);
    assertThat(
            check(disk)
                .mayUsePeers(
                    List.of(answer(BOB, ReapMark.NEW, true), answer(CAT, ReapMark.NEW, true)),
                    RING))
        .isTrue();
    assertThat(disk.mark()).isEqualTo(new ReapMark(1, 0));
  }

  /** The mark of the ring may be higher than the first one. */
  @Test
  void newDirectoryHasNoMarkBeforeFirstAnswer() {
    MemoryDisk disk = new MemoryDisk(ReapMark.NEW);
    for (int i = 0; i < 3; i++) assertThat(check(disk).mayUsePeers(List.of(), RING)).isTrue();
    assertThat(disk.mark()).isEqualTo(ReapMark.NEW);
  }

  @Test
  void keepsDataWhenRoundFromBeforeItsJoinEndsWhileNodeIsDown() {
    MemoryDisk disk = new MemoryDisk(ReapMark.NEW);
    check(disk).mayUsePeers(List.of(afterJoin(BOB, new ReapMark(7, 6))), AFTER_JOIN);
    assertThat(check(disk).mayUsePeers(List.of(current(BOB)), AFTER_JOIN)).isTrue();
  }

  @Test
  void keepsDataOfWipedNodeThatHasFirstMetAnotherWipedOne() {
    MemoryDisk disk = new MemoryDisk(ReapMark.NEW);
    check(disk).mayUsePeers(List.of(answer(BOB, ReapMark.NEW, true)), RING);

    assertThat(check(disk).mayUsePeers(List.of(current(CAT)), RING)).isTrue();
  }

  @Test
  void takesNoFirstMarkFromMemberWithEarlierRing() {
    MemoryDisk disk = new MemoryDisk(ReapMark.NEW);
    check(disk).mayUsePeers(List.of(current(BOB), current(CAT)), AFTER_JOIN);
    assertThat(disk.mark()).isEqualTo(ReapMark.NEW);
    assertThat(disk.isServing()).isTrue();
  }

  @Test
  void takesFirstMarkFromNewDirectoriesOnlyWhenAllAreNew() {
    MemoryDisk disk = new MemoryDisk(ReapMark.NEW);
    DiskCheck check = check(disk);
    check.mayUsePeers(List.of(afterJoin(BOB, ReapMark.NEW)), AFTER_JOIN);
    assertThat(disk.mark()).isEqualTo(ReapMark.NEW);
    check.mayUsePeers(List.of(afterJoin(CAT, ReapMark.NEW)), AFTER_JOIN);
    assertThat(disk.mark()).isEqualTo(ReapMark.FIRST);
  }

  /** Three of four hosts have lost their disks, and the one with a snapshot starts first. */
  @Test
  void keepsAndReportsOnlyPartitionsWithoutCurrentReplica() {
    MemoryDisk disk = ofFour();
    DiskCheck check = check(disk);
    assertThat(check.mayUsePeers(List.of(current(DAN)), FOUR)).isFalse();
    assertThat(check.mayUsePeers(List.of(answer(BOB, ReapMark.NEW, true)), FOUR)).isFalse();
    assertThat(check.lacksData()).isFalse();

    assertThat(disk.requests()).isZero();
    assertThat(check.mayUsePeers(List.of(answer(CAT, OLD, false)), FOUR)).isFalse();
    assertThat(disk.requests()).isOne();
    assertThat(disk.needed()).containsExactly(0);
    assertThat(disk.warnings()).isOne();
  }

  private static MemoryDisk ofFour() {
    MemoryDisk disk = new MemoryDisk(OLD);
    disk.place(ANN, BOB, CAT, DAN);
    return disk;
  }

  @Test
  void remembersUseUntilAllMembersHaveJudgedTheDisk() {
    MemoryDisk disk = new MemoryDisk(new ReapMark(7, 7));
    DiskCheck check = check(disk);
    check.mayUsePeers(List.of(), RING);
    assertThat(disk.isServing()).as("the round may have begun before the ring was read").isFalse();
    check.mayUsePeers(List.of(), RING);
    assertThat(disk.isServing()).isTrue();
    assertThat(disk.isUsed()).isTrue();
    check.mayUsePeers(List.of(current(BOB)), RING);
    assertThat(disk.isUsed()).isTrue();
    check.mayUsePeers(List.of(current(CAT)), RING);
    assertThat(disk.isUsed()).isFalse();
  }

  @Test
  void emptyMemberGetsDataOnlyWithItsAge() {
    DiskCheck old = check(new MemoryDisk(OLD));
    MemoryDisk empty = new MemoryDisk(ReapMark.NEW);
    empty.place(BOB, CAT, ANN);
    DiskCheck bob = new DiskCheck(BOB, empty);
    var ofBob =
        new PeerEndpoints(RingIdentity.NONE, 2, 3, Map.of(ANN, "", CAT, ""), Map.of(), true);

    old.mayUsePeers(List.of(afterJoin(BOB, bob.mark())), RING);
    bob.mayUsePeers(List.of(answer(ANN, OLD, false)), ofBob);
    assertThat(old.withheld(RING)).containsExactly(BOB);
    assertThat(bob.withheld(ofBob))
        .as("it takes no mark from an earlier ring")
        .containsExactly(ANN);

    bob.mayUsePeers(List.of(afterJoin(ANN, OLD)), ofBob);
    old.mayUsePeers(List.of(afterJoin(BOB, bob.mark())), AFTER_JOIN);
    assertThat(old.withheld(AFTER_JOIN)).isEmpty();
    assertThat(bob.withheld(ofBob)).isEmpty();

    bob.mayUsePeers(List.of(afterJoin(CAT, new ReapMark(7, 7))), ofBob);
    assertThat(empty.requests()).isOne();
  }

  @Test
  void withholdsNothingWhenAllMembersHaveJudgedTheDisk() {
    DiskCheck check = check(new MemoryDisk(new ReapMark(7, 7)));
    check.mayUsePeers(List.of(answer(BOB, ReapMark.NEW, true), current(CAT)), RING);
    assertThat(check.withheld(RING)).isEmpty();
  }

  @Test
  void waitsWhenTheFirstMemberIsAnEquallyOldOneThatWaits() {
    DiskCheck bob = new DiskCheck(BOB, ofFour());
    bob.mayUsePeers(List.of(current(DAN)), FOUR);
    var answers = List.of(answer(BOB, bob.mark(), false));
    MemoryDisk empty = new MemoryDisk(ReapMark.NEW);

    assertThat(check(ofFour()).mayUsePeers(answers, FOUR)).isFalse();
    check(empty).mayUsePeers(answers, FOUR);
    assertThat(empty.mark()).isEqualTo(ReapMark.NEW);
  }

  @Test
  void setsDataAsideOnlyWithThePresentRing() {
    MemoryDisk disk = new MemoryDisk(OLD);
    DiskCheck check = check(disk);
    var answers = List.of(afterJoin(BOB, new ReapMark(7, 7)));
    assertThat(check.mayUsePeers(answers, RING)).isFalse();
    assertThat(disk.requests()).isZero();

    check.mayUsePeers(answers, AFTER_JOIN);
    assertThat(disk.requests()).isOne();
  }

  @Test
  void setsDataAsideWhenTheFirstPeerAnswersLate() {
    MemoryDisk disk = new MemoryDisk(new ReapMark(4, 4));
    DiskCheck check = check(disk);
    for (int i = 0; i < 3; i++) assertThat(check.mayUsePeers(List.of(), RING)).isTrue();
    assertThat(check.mayUsePeers(List.of(current(BOB)), RING)).isFalse();
    assertThat(disk.requests()).isOne();
    assertThat(disk.isUsed()).isTrue();
  }

  /** The ring reaps deletes while the node is not a member. */
  @Test
  void comparesAgainWhenTheNodeJoinsAgain() {
    MemoryDisk disk = new MemoryDisk(new ReapMark(6, 6));
    DiskCheck check = check(disk);
    assertThat(check.mayUsePeers(List.of(answer(BOB, new ReapMark(6, 6), false)), RING)).isTrue();
    disk.takePart(false);
    assertThat(check.mayUsePeers(List.of(current(BOB)), RING)).isTrue();
    disk.takePart(true);
    assertThat(check.mayUsePeers(List.of(current(BOB)), RING)).isFalse();
  }

  @Test
  void ignoresNonMembers() {
    MemoryDisk disk = new MemoryDisk(new ReapMark(4, 4));
    assertThat(check(disk).mayUsePeers(List.of(current(DAN)), RING)).isTrue();
    assertThat(disk.mark()).isEqualTo(new ReapMark(4, 4));
  }

  @Test
  void ignoresMemberWithOutdatedDataUntilItIsSetAside() {
    DiskCheck check = check(new MemoryDisk(new ReapMark(7, 7)));
    assertThat(check.isOutdated(answer(BOB, new ReapMark(4, 4), false), RING)).isTrue();
    assertThat(check.isOutdated(answer(BOB, ReapMark.NEW, false), RING)).isFalse();
    assertThat(check.isOutdated(answer(DAN, new ReapMark(4, 4), false), RING)).isFalse();
  }

  @Test
  void judgesOutdatedDataAgainWhenANewerMemberFollowsAnEquallyOldOne() {
    MemoryDisk disk = new MemoryDisk(OLD);
    DiskCheck check = check(disk);
    assertThat(check.mayUsePeers(List.of(answer(BOB, OLD, false)), RING)).isTrue();

    assertThat(check.mayUsePeers(List.of(current(CAT)), RING)).isFalse();
    assertThat(disk.requests()).isOne();
  }

  @Test
  void doesNotReportOutdatedDataThatGoesBeforeItMeetsAPeer() {
    MemoryDisk disk = new MemoryDisk(OLD);

    assertThat(check(disk).mayUsePeers(List.of(current(CAT)), RING)).isFalse();
    assertThat(disk.requests()).isOne();
    assertThat(disk.warnings()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartsAndWaitsWhenSnapshotHasFirstMetAnEquallyOldOrEmptyMember(boolean isEmpty) {
    MemoryDisk disk = ofFour();
    DiskCheck check = check(disk);
    var bob = List.of(answer(BOB, isEmpty ? ReapMark.NEW : OLD, isEmpty));
    assertThat(check.mayUsePeers(bob, FOUR)).isTrue();

    for (int i = 0; i < 2; i++)
      assertThat(check.mayUsePeers(List.of(current(CAT)), FOUR)).isFalse();
    assertThat(disk.restarts()).isOne();
    assertThat(disk.warnings()).isZero();

    DiskCheck next = check(disk);
    for (int i = 0; i < 3; i++) assertThat(next.mayUsePeers(List.of(), FOUR)).isFalse();
    assertThat(next.mayUsePeers(bob, FOUR)).isFalse();
    assertThat(disk.requests()).isZero();
    next.mayUsePeers(List.of(current(CAT), current(DAN)), FOUR);
    assertThat(disk.requests()).isOne();
  }

  /** Otherwise the members would ignore each other forever. */
  @Test
  void keptDataGetsTheAgreedMarkAlsoWhenNoCurrentMemberIsLeft() {
    ReapMark waiting = new ReapMark(4, 7);
    MemoryDisk disk = new MemoryDisk(waiting);
    var answers = List.of(answer(BOB, waiting, false), answer(CAT, ReapMark.NEW, true));

    assertThat(check(disk).mayUsePeers(answers, RING)).isTrue();
    assertThat(disk.mark()).isEqualTo(new ReapMark(7, 7));
    assertThat(check(disk).lacksData()).as("its new mark hides its age").isTrue();
  }

  @Test
  void outdatedDataWaitsUntilEachPartitionHasACurrentReplica() {
    MemoryDisk disk = new MemoryDisk(OLD);
    disk.place(ANN, BOB, CAT, DAN, new NodeId("eve"));
    DiskCheck check = check(disk);
    for (int i = 0; i < 3; i++) check.mayUsePeers(List.of(), FIVE);

    assertThat(check.mayUsePeers(List.of(current(BOB), current(CAT)), FIVE)).isFalse();
    assertThat(check.mayUsePeers(List.of(), FIVE)).isFalse();
    assertThat(disk.isServing()).isFalse();
    assertThat(disk.requests()).isZero();

    check.mayUsePeers(List.of(current(DAN)), FIVE);
    assertThat(disk.requests()).isOne();
  }

  @Test
  void keepsBackupWithoutMarkWhileItsTimeIsRecent() {
    MemoryDisk disk = new MemoryDisk(ReapMark.FIRST);
    disk.becomeCurrentByTime();

    assertThat(check(disk).mayUsePeers(List.of(current(BOB)), RING)).isTrue();
    assertThat(disk.mark()).isEqualTo(new ReapMark(7, 7));
    assertThat(disk.warnings()).isZero();
  }
}
