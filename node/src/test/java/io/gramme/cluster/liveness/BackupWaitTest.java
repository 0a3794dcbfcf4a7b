package io.gramme.cluster.liveness;

import static io.gramme.cluster.liveness.DiskAnswers.FIVE;
import static io.gramme.cluster.liveness.DiskAnswers.OLD;
import static io.gramme.cluster.liveness.DiskAnswers.RING;
import static io.gramme.cluster.liveness.DiskAnswers.answer;
import static io.gramme.cluster.liveness.DiskAnswers.check;
import static io.gramme.cluster.liveness.DiskAnswers.current;
import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupWaitTest {

  private static final PeerEndpoints OF_BOB =
      new PeerEndpoints(RingIdentity.NONE, 1, 3, Map.of(ANN, "", CAT, ""), Map.of(), true);

  @Test
  void backupAndOlderSnapshotDoNotVouchForEachOther() {
    MemoryDisk snapshot = new MemoryDisk(OLD);
    DiskCheck backup = check(restored(7));
    assertThat(backup.mayUsePeers(List.of(answer(BOB, OLD, false)), RING)).isFalse();
    check(snapshot).mayUsePeers(List.of(answer(BOB, backup.mark(), true)), RING);
    assertThat(snapshot.mark()).isEqualTo(OLD);
  }

  @Test
  void restoredNodeUsesNoPeerUntilAMemberWithDataHasAnswered() {
    MemoryDisk disk = restored(7);
    DiskCheck check = check(disk);
    for (int i = 0; i < 3; i++) assertThat(check.mayUsePeers(List.of(), FIVE)).isFalse();
    var others =
        List.of(
            answer(BOB, ReapMark.NEW, true),
            answer(CAT, new ReapMark(7, 0), new DiskCheck(CAT, restored(7)).lacksData()));
    assertThat(check.mayUsePeers(others, FIVE)).isFalse();
    assertThat(disk.isServing()).isFalse();

    assertThat(check.mayUsePeers(List.of(current(DAN)), FIVE)).isTrue();
    assertThat(disk.isServing()).isTrue();
    assertThat(check(disk).mayUsePeers(List.of(), FIVE)).as("the next start").isTrue();
  }

  /** A backup of 0.6.0 has no agreed mark. */
  @ParameterizedTest
  @ValueSource(longs = {0, 4})
  void restoredNodeServesWhenAllMembersLackData(long agreed) {
    MemoryDisk disk = new MemoryDisk(new ReapMark(4, agreed));
    disk.becomeRestored();
    DiskCheck check = check(disk);
    assertThat(check.mayUsePeers(List.of(answer(BOB, ReapMark.NEW, true)), RING)).isFalse();

    assertThat(check.mayUsePeers(List.of(answer(CAT, ReapMark.NEW, true)), RING)).isTrue();
    assertThat(disk.isServing()).isTrue();
    assertThat(disk.warnings()).isZero();
  }

  @Test
  void olderSnapshotsGiveWayToTheNewestBackupBeforeItOpens() {
    MemoryDisk backup = restored(7);
    MemoryDisk snapshot = new MemoryDisk(OLD);
    DiskCheck ann = check(backup);
    DiskCheck bob = new DiskCheck(BOB, snapshot);
    ProbeAnswer cat = answer(CAT, ReapMark.NEW, true);
    bob.mayUsePeers(List.of(cat), OF_BOB);
    assertThat(bob.mayUsePeers(List.of(shownBy(ann), cat), OF_BOB)).isTrue();

    assertThat(ann.mayUsePeers(List.of(answer(BOB, OLD, false), cat), RING)).isFalse();
    assertThat(backup.isUnjudgedBackup()).as("bob could still send a deleted key").isTrue();
    assertThat(bob.mayUsePeers(List.of(shownBy(ann)), OF_BOB)).isFalse();
    assertThat(snapshot.requests()).isOne();
    assertThat(snapshot.needed()).isEmpty();
    assertThat(snapshot.isUsed()).as("bob has taken writes").isTrue();

    assertThat(ann.mayUsePeers(List.of(answer(BOB, ReapMark.NEW, true)), RING)).isTrue();
    assertThat(backup.isUnjudgedBackup()).isFalse();
  }

  @Test
  void olderSnapshotStaysAndWarnsBesideIncompleteBackup() {
    MemoryDisk backup = restored(7);
    backup.becomeIncomplete();
    MemoryDisk snapshot = new MemoryDisk(OLD);
    DiskCheck ann = check(backup);
    DiskCheck bob = new DiskCheck(BOB, snapshot);
    ProbeAnswer cat = answer(CAT, ReapMark.NEW, true);
    ann.mayUsePeers(List.of(answer(BOB, OLD, false), cat), RING);

    assertThat(bob.mayUsePeers(List.of(shownBy(ann), cat), OF_BOB)).isTrue();
    assertThat(snapshot.requests()).isZero();
    assertThat(snapshot.warnings()).isOne();
    assertThat(ann.mayUsePeers(List.of(answer(BOB, bob.mark(), true)), RING)).isTrue();
  }

  @Test
  void backupExchangesNoDataWithMemberThatCanBeAnotherBackup() {
    DiskCheck ann = check(restored(7));
    ProbeAnswer cat = answer(CAT, new ReapMark(7, 7), true);
    assertThat(ann.mayUsePeers(List.of(answer(BOB, ReapMark.NEW, true), cat), RING)).isTrue();
    ann.mayUsePeers(List.of(cat), RING);
    assertThat(ann.withheld(RING)).containsExactly(BOB);

    ann.mayUsePeers(List.of(current(BOB)), RING);
    assertThat(ann.withheld(RING)).isEmpty();
  }

  private static ProbeAnswer shownBy(DiskCheck ann) {
    return answer(ANN, ann.mark(), ann.lacksData());
  }

  private static MemoryDisk restored(long mark) {
    MemoryDisk disk = new MemoryDisk(new ReapMark(mark, mark));
    disk.becomeRestored();
    return disk;
  }
}
