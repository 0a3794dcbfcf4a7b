package io.gramme.service.backup.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.storage.DiskFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The choices among the manifests of a folder. The backups have no files. */
class BackupHistoriesTest {

  private static final long HOUR = 3_600_000;
  private static final long GRACE = HOUR / 6;
  private static final RingIdentity LOST = ring("a");
  private static final RingIdentity NEW = ring("b");
  private static final RingIdentity RESTORED = LOST.restored(Instant.EPOCH, 1);

  @TempDir Path folder;

  @Test
  void deletesNoBackupOfAnotherHistory() throws IOException {
    Path lost = store("ann", LOST, 1);
    Path restored = store("ann", RESTORED, 2);
    Path withoutRing = store("ann", RingIdentity.NONE, 3);
    store("ann", NEW, 4);
    Path latest = store("ann", NEW, 5);

    assertThat(complete(latest, 1)).isOne();
    assertThat(repository("ann").manifests()).containsExactly(latest, withoutRing, restored, lost);
  }

  @Test
  void countsOnlyCompleteRuns() throws IOException {
    Path first = store("ann", NEW, 1);
    complete(first, 2);
    Path failed = store("ann", NEW, 2);
    Path second = store("ann", NEW, 3);
    complete(second, 2);
    assertThat(repository("ann").manifests()).containsExactly(second, failed, first);

    Path third = store("ann", NEW, 4);
    complete(third, 2);
    assertThat(repository("ann").manifests()).containsExactly(third, second);
  }

  @Test
  void keepsLaterOfTwoConcurrentRuns() throws IOException {
    Path ofWrongClock = store("ann", NEW, 1_000);
    Path earlier = store("ann", NEW, 1);
    Path later = store("ann", NEW, 2);

    complete(earlier, 1);
    assertThat(repository("ann").manifests()).contains(later).doesNotContain(ofWrongClock);
    complete(later, 1);
    assertThat(repository("ann").manifests()).containsExactly(later);
  }

  @Test
  void findsLastCompleteRunOfTheOwnHistoryAndClock() throws IOException {
    complete(store("ann", NEW, 1), 9);
    store("ann", NEW, 2);
    complete(store("ann", LOST, 3), 9);
    complete(store("ann", NEW, 1_000), 9);

    assertThat(repository("ann").newestOfCompleteRun(NEW, Instant.ofEpochMilli(4 * HOUR)))
        .contains(Instant.ofEpochMilli(HOUR));
  }

  @Test
  void takesTheAgeFromBackupsOfTheOwnHistory() throws IOException {
    store("ann", LOST, 1);
    store("ann", RESTORED, 2);

    Instant now = Instant.ofEpochMilli(9 * HOUR);
    assertThat(repository("ann").newestComplete(LOST, now)).contains(Instant.ofEpochMilli(HOUR));
    assertThat(repository("ann").newestComplete(NEW, now)).isEmpty();
  }

  @Test
  void selectsTheHistoryThatARestoreHasBegunAndNamesTheOther() throws IOException {
    store("ann", LOST, 1);
    Path ofFormerMember = store("cat", LOST, 2);
    Path ann = store("ann", RESTORED, 3);
    Path bob = store("bob", RESTORED.closed(), 3);
    store("bob", RingIdentity.NONE, 4);

    BackupSelection selection = BackupSelection.of(List.of(folder));

    assertThat(selection.manifests()).containsExactly(ann, bob);
    assertThat(selection.otherHistories()).singleElement().asString().contains("" + ofFormerMember);
  }

  @Test
  void asksForFilesAfterANewRing() throws IOException {
    Path lost = store("ann", LOST, 1);
    Path bob = store("bob", LOST, 1);
    store("ann", NEW, 2);

    assertThatThrownBy(() -> BackupSelection.of(List.of(folder)))
        .hasMessageContainingAll("Name the .backup files", "" + folder);
    assertThat(BackupSelection.of(List.of(bob, lost.getParent())).manifests())
        .containsExactly(bob, lost);
  }

  @Test
  void asksForFilesWhileTheOriginalRunsBesideItsRestore() throws IOException {
    store("ann", RESTORED, 1);
    store("ann", LOST, 2);
    store("ann", RESTORED, 3);

    assertThatThrownBy(() -> BackupSelection.of(List.of(folder)))
        .hasMessageContaining("Name the .backup files");
  }

  @Test
  void backupsOfOneRunBelongTogetherThoughTheRingReapsMeanwhile() {
    BackupManifest first = manifest("ann", HOUR, Optional.of(HOUR), history(NEW, 0));
    BackupManifest last = manifest("bob", 5 * HOUR, Optional.of(HOUR), history(NEW, 4 * HOUR));

    assertThat(isOlder(first, last)).isFalse();
  }

  @Test
  void backupOfAnEarlierRunIsOutdatedOnlyAfterAReaping() {
    BackupManifest old = manifest("ann", 2 * HOUR, Optional.of(2 * HOUR), history(NEW, HOUR));

    assertThat(isOlder(old, manifest("bob", 9 * HOUR, Optional.of(9 * HOUR), history(NEW, HOUR))))
        .isFalse();
    assertThat(
            isOlder(old, manifest("bob", 9 * HOUR, Optional.of(9 * HOUR), history(NEW, 3 * HOUR))))
        .isTrue();
  }

  @Test
  void judgesBackupsWithoutAHistoryByTheirTime() {
    BackupManifest old = manifest("ann", HOUR, Optional.empty(), Optional.empty());

    assertThat(isOlder(old, manifest("bob", HOUR + GRACE, Optional.empty(), Optional.empty())))
        .isFalse();
    assertThat(isOlder(old, manifest("bob", HOUR + GRACE + 1, Optional.empty(), Optional.empty())))
        .isTrue();
  }

  private static boolean isOlder(BackupManifest backup, BackupManifest other) {
    return BackupAge.markOf(backup, 3).isOlderThan(BackupAge.markOf(other, 3).agreed());
  }

  private int complete(Path manifest, int runs) {
    return BackupRepository.of(manifest).pruneBeside(BackupManifest.read(manifest).name(), runs);
  }

  private Path store(String node, RingIdentity ring, int hour) throws IOException {
    BackupManifest backup = manifest(node, hour * HOUR, Optional.of(hour * HOUR), history(ring, 0));
    repository(node).prepare();
    repository(node).publish(backup);
    return repository(node).manifestOf(backup.name());
  }

  private BackupRepository repository(String node) {
    return new BackupRepository(folder.resolve(node));
  }

  private static Optional<BackupHistory> history(RingIdentity ring, long reapedMillis) {
    return Optional.of(new BackupHistory(ring, ReapMark.FIRST, reapedMillis));
  }

  private static BackupManifest manifest(
      String node, long takenMillis, Optional<Long> run, Optional<BackupHistory> history) {
    return new BackupManifest(
        DiskFormat.SHARED,
        new BackupManifest.Origin(new NodeId(node), "1".repeat(16), 1, 1, false),
        new BackupManifest.RingInfo(1, 8, GRACE),
        takenMillis,
        run.map(Instant::ofEpochMilli),
        history,
        List.of());
  }

  private static RingIdentity ring(String digit) {
    return RingIdentity.of(new RingId(digit.repeat(24) + "00000001"));
  }
}
