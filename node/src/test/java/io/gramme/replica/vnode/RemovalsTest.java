package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.commit.WriterStats.Totals;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The batches and syncs of expiry and reaping, on a disk that stalls and fails. */
class RemovalsTest extends VoterFixture {

  @BeforeEach
  void open() {
    open(root, EngineChoice.MEMORY, "monday");
  }

  @Test
  void confirmsAfterOneSyncOfAllWritesAndStoresNothing() {
    List<LeafEntry> entries = store(new Tombstone(), NAME, OTHER);
    Totals before = totals();
    disk.stall();
    vnode.run(confirm(entries));
    disk.awaitStalledWrite();
    assertThat(hasResponse()).isFalse();
    disk.goOn();
    assertThat(next()).isEqualTo(new MatchingSynced(1, ANN, entries));
    assertThat(disk.fullSyncs()).isOne();
    assertThat(totals().syncedBatches()).isEqualTo(before.syncedBatches() + 1);
    assertThat(totals().writtenBytes()).isEqualTo(before.writtenBytes());
  }

  @Test
  void sharesNextSyncBetweenConfirmationsAndNotTheRunningOne() {
    List<LeafEntry> entries = store(new Tombstone(), NAME);
    disk.stall();
    vnode.run(confirm(entries));
    disk.awaitStalledWrite();
    for (int i = 0; i < 3; i++) vnode.run(confirm(entries));
    disk.goOn();
    for (int i = 0; i < 4; i++) assertThat(next()).isInstanceOf(MatchingSynced.class);
    assertThat(disk.fullSyncs()).isEqualTo(2);
  }

  @Test
  void confirmsNothingWhenSyncFails() {
    List<LeafEntry> entries = store(new Tombstone(), NAME);
    disk.next(FailingEngine.Next.FAILS);
    assertThat(answerTo(confirm(entries))).isEqualTo(refused(Reason.STORE_FAILED));
  }

  @Test
  void confirmsNoTombstoneWhoseBatchFailsBeforeSync() {
    disk.stall();
    disk.next(FailingEngine.Next.FAILS);
    vnode.run(merge(NAME, new Tombstone(), Durability.SYNC));
    disk.awaitStalledWrite();
    vnode.run(confirm(List.of(entry(NAME))));
    disk.goOn();
    assertThat(next()).as("the write").isInstanceOf(Refused.class);
    assertThat(next()).isEqualTo(refused(Reason.STORE_FAILED));
    assertThat(totals().syncedBatches()).as("the sync has succeeded").isOne();
  }

  @Test
  void storesTombstonesAgainAfterFailure() {
    disk.next(FailingEngine.Next.HAPPENS_AND_FAILS);
    answerTo(merge(NAME, new Tombstone(), Durability.OS));
    List<LeafEntry> entries = List.of(entry(NAME));
    long written = totals().writtenBytes();
    // The store rejects writes for a pause.
    await().until(() -> answerTo(confirm(entries)).equals(new MatchingSynced(1, ANN, entries)));
    assertThat(totals().writtenBytes()).isGreaterThan(written);
  }

  @Test
  void storesMatchingRecordsAgainAfterFailure() {
    disk.next(FailingEngine.Next.HAPPENS_AND_FAILS);
    answerTo(merge(NAME, Value.text("egg"), Durability.OS));
    List<LeafEntry> entries = List.of(entry(NAME));
    long written = totals().writtenBytes();
    var ask = new FindMatching(1, PARTITION, entries, NOW, replyTo);
    await().until(() -> answerTo(ask).equals(new MatchingFound(1, ANN, entries)));
    assertThat(totals().writtenBytes()).isGreaterThan(written);
  }

  @Test
  void syncsAllLogsForTransfer() {
    assertThat(answerTo(new FindMatching(1, PARTITION, List.of(), NOW, replyTo)))
        .isEqualTo(new MatchingFound(1, ANN, List.of()));
    assertThat(disk.fullSyncs()).isOne();
  }

  @Test
  void expiresAndReapsSliceInOneBatchEach() {
    List<LeafEntry> entries = store(Value.text("egg").expiring(new Expiry.At(1)), NAME, OTHER);
    long batches = totals().batches();
    assertThat(answerTo(new Expire(1, PARTITION, NOW, 10, NOW, replyTo)))
        .isEqualTo(new Expired(1, ANN, 2, false));
    assertThat(answerTo(new ReapTombstones(1, PARTITION, entries, NOW, replyTo)))
        .isEqualTo(new TombstonesReaped(1, ANN, 2));
    assertThat(totals().batches()).isEqualTo(batches + 2);
  }

  @Test
  void reportsNoTombstoneOfFailedBatchAsReaped() {
    List<LeafEntry> entries = store(new Tombstone(), NAME, OTHER);
    disk.next(FailingEngine.Next.FAILS);
    assertThat(answerTo(new ReapTombstones(1, PARTITION, entries, NOW, replyTo)))
        .isEqualTo(new TombstonesReaped(1, ANN, 0));
    assertThat(List.of(entry(NAME), entry(OTHER))).isEqualTo(entries);
  }

  @Test
  void commitsEarlierWritesOfGroupThatThrows() {
    LeafEntry entry = store(new Tombstone(), NAME).get(0);
    var store = directory.store(PARTITION);
    long batches = totals().batches();
    assertThatThrownBy(() ->
            WriteGroup.write(
                group -> {
                  store.delete(NAME, store.get(NAME), Durability.OS, group.addWrite(entry));
                  throw new StorageFailedException("the next read");
                },
                stored -> replyTo.tell(STORED)))
        .isInstanceOf(StorageFailedException.class);
    assertThat(totals().batches()).isEqualTo(batches + 1);
    assertThat(hasResponse()).isFalse();
  }

  private List<LeafEntry> store(Payload payload, Key... keys) {
    List<LeafEntry> entries = new ArrayList<>();
    for (Key key : keys) {
      assertThat(answerTo(merge(key, payload, Durability.OS))).isEqualTo(STORED);
      entries.add(entry(key));
    }
    return entries;
  }

  private Merge merge(Key key, Payload payload, Durability durability) {
    var version = new Version(new Dot(1, 1), HybridTime.ZERO, VersionVector.EMPTY, payload);
    var policy = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
    return new Merge(
        1,
        PARTITION,
        key,
        Siblings.of(version),
        policy,
        MergeCause.WRITE,
        durability,
        NOW,
        replyTo);
  }

  private LeafEntry entry(Key key) {
    return PartitionReader.entry(key, directory.store(PARTITION).get(key));
  }

  private SyncMatching confirm(List<LeafEntry> entries) {
    return new SyncMatching(1, PARTITION, entries, NOW, replyTo);
  }

  private Totals totals() {
    return directory.writer().stats().totals();
  }
}
