package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fenced;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordsCleanedUp;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.Harmless;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.records.Store;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests to one vnode of a moving partition, with a real data directory. */
class VnodeMoveTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final long NOW = 1_000_000;
  private static final long PENDING = 7 << 2;
  private static final long JOINT = 7 << 2 | 1;
  private static final long SETTLED = 7 << 2 | 2;
  private static final Key CART = key(0);

  @TempDir Path root;
  private final TestInbox<Reply> replies = TestInbox.create();
  private final Fences fences = new Fences();
  @AutoClose private DataDirectory directory;
  private BehaviorTestKit<Command> vnode;

  @BeforeEach
  void open() {
    directory = MemoryVnodes.open(root, ANN);
    start(fences);
  }

  private void start(Fences fences) {
    vnode =
        BehaviorTestKit.create(
            Vnode.create(
                directory.store(7),
                MemoryVnodes.dependencies(
                    directory, () -> NOW, VerifiedReplicas.allVerified(), fences)));
    fences.adopt(7, PENDING);
  }

  @Test
  void rejectsOldRingStampWhenFenced() {
    fences.adopt(7, JOINT);
    assertThat(answerTo(get(PENDING))).isInstanceOf(KeyRead.class);
    assertThat(answerTo(fence(JOINT))).isEqualTo(new Fenced(1, ANN));
    for (Command old : List.of(get(PENDING), create(PENDING), merge(PENDING, CART, 1)))
      assertThat(answerTo(old)).isEqualTo(new Refused(1, ANN, Reason.RING_CHANGED));
    assertThat(answerTo(get(JOINT))).isInstanceOf(KeyRead.class);
    assertThat(answerTo(merge(VnodeProtocol.UNFENCED, CART, 1))).isEqualTo(new Stored(1, ANN));
  }

  @Test
  void storesNoRecordBeforeNodeHasBucketProperties() {
    Fences atStart = Fences.rejectingRecords();
    start(atStart);
    Command repair = merge(VnodeProtocol.UNFENCED, CART, 1);
    for (Command write : List.of(create(PENDING), merge(PENDING, CART, 1), repair))
      assertThat(answerTo(write)).isEqualTo(new Refused(1, ANN, Reason.RING_BEHIND));
    assertThat(answerTo(get(PENDING))).isInstanceOf(KeyRead.class);
    atStart.acceptRecords();
    assertThat(answerTo(repair)).isEqualTo(new Stored(1, ANN));
  }

  @Test
  void showsNoRecordOfUnjudgedBackup() {
    fences.adopt(7, JOINT);
    fences.setUnjudgedBackup(true);
    for (Command any : List.of(get(JOINT), get(VnodeProtocol.UNFENCED), merge(JOINT, CART, 1)))
      assertThat(answerTo(any)).isEqualTo(new Refused(1, ANN, Reason.RING_BEHIND));
    fences.setUnjudgedBackup(false);
    assertThat(answerTo(get(JOINT))).isInstanceOf(KeyRead.class);
  }

  /** The reaper that asks has an outdated ring, and a new replica may store the deleted value. */
  @Test
  void confirmsNoTombstonesWhileThePartitionMoves() {
    RingVersion alone = RingVersion.first(List.of(Member.of(ANN)), 8, 3);
    List<Member> two = List.of(Member.of(ANN), Member.of(new NodeId("bob")));
    var confirm = new SyncMatching(1, 7, List.of(), NOW, replies.getRef());
    fences.adopt(Ring.of(alone));
    assertThat(answerTo(confirm)).isEqualTo(new MatchingSynced(1, ANN, List.of()));
    fences.adopt(Ring.of(alone.next(ANN, 1, two, RingProgress.none(alone.id()))));
    assertThat(answerTo(confirm)).isEqualTo(new Refused(1, ANN, Reason.RING_CHANGED));
  }

  /** The sender has an outdated ring, and would delete the only other copy. */
  @Test
  void rejectsHintOnceThePartitionIsPassedOn() {
    NodeId bob = new NodeId("bob");
    RingVersion alone = RingVersion.first(List.of(Member.of(ANN)), 8, 3);
    Ring leaving =
        Ring.of(alone.next(ANN, 1, List.of(Member.of(bob)), RingProgress.none(alone.id())));
    var hint =
        new Merge(
            1,
            7,
            CART,
            siblings(),
            policy(1),
            MergeCause.HANDOFF,
            Durability.OS,
            NOW,
            replies.getRef());
    fences.adopt(leaving);
    assertThat(answerTo(hint)).isEqualTo(new Stored(1, ANN));
    for (TransferProgress reached : List.of(TransferProgress.READY, TransferProgress.COMPLETE)) {
      fences.adopt(leaving.with(leaving.progress().with(7, bob, reached)));
      assertThat(answerTo(hint)).isEqualTo(new Refused(1, ANN, Reason.RING_CHANGED));
    }
  }

  @Test
  void rejectsFenceWhenRingIsBehind() {
    assertThat(answerTo(fence(JOINT))).isEqualTo(new Refused(1, ANN, Reason.RING_BEHIND));
    assertThat(answerTo(get(PENDING))).isInstanceOf(KeyRead.class);
  }

  @Test
  void pagesCoverPartition() {
    for (int i = 0; i < 50; i++) put(i, 3);
    List<RecordCopy> all = new ArrayList<>();
    Blob after = Blob.EMPTY;
    RecordPage page;
    int slices = 0;
    do {
      page = page(after, 300, 1, 100);
      assertThat(page.copies().size()).isBetween(1, 10);
      assertThat(page.bytes()).isBetween(1L, 300L);
      assertThat(page.bytesLeft() > 0).isEqualTo(!page.isEnd());
      all.addAll(page.copies());
      after = page.last();
      slices++;
    } while (!page.isEnd());
    assertThat(slices).isGreaterThan(5);
    assertThat(all).extracting(RecordCopy::key).doesNotHaveDuplicates().hasSize(50);
    assertThat(all.get(0).policy()).isEqualTo(policy(3));
  }

  @Test
  void returnsOversizedRecordOnItsOwnPage() {
    put(0, 3);
    put(1, 3);
    assertThat(page(Blob.EMPTY, 1, 1, 100).copies()).hasSize(1);
  }

  @Test
  void returnsOnlyKeysWithRequestedReplicaCount() {
    for (int i = 0; i < 5; i++) put(i, i + 1);
    RecordPage page = page(Blob.EMPTY, 10_000, 2, 3);
    assertThat(page.copies()).extracting(RecordCopy::key).containsExactly(key(1), key(2));
    assertThat(page.isEnd()).isTrue();
  }

  @Test
  void continuesPageAfterUnknownKey() {
    put(0, 3);
    put(2, 3);
    RecordPage page = page(RecordPageReader.position(key(1)), 10_000, 1, 100);
    assertThat(page.copies()).extracting(RecordCopy::key).containsExactly(key(2));
  }

  @Test
  void findsOnlyExactMatches() {
    put(0, 3);
    LeafEntry cart = entry(0);
    LeafEntry other = new LeafEntry(CART, cart.digest() + 1);
    var ask = new FindMatching(1, 7, List.of(cart, other, entry(1)), NOW, replies.getRef());
    assertThat(answerTo(ask)).isEqualTo(new MatchingFound(1, ANN, List.of(cart)));
  }

  /** The former replica then deletes a record that may be the only synced copy. */
  @Test
  void syncsMatchesBeforeItConfirmsThem() {
    put(0, 3);
    long before = directory.writer().stats().totals().syncedBatches();
    answerTo(new FindMatching(1, 7, List.of(entry(0)), NOW, replies.getRef()));
    assertThat(directory.writer().stats().totals().syncedBatches()).isEqualTo(before + 1);
  }

  @Test
  void confirmsNoMatchWhoseBatchFailsBeforeTheSync() {
    var disk = new FailingEngine.Switch();
    var engine = new FailingEngine(new MemoryEngine(), disk);
    var space = new SpaceGuard(() -> Long.MAX_VALUE, 0, () -> 0);
    try (var writer = new GroupCommit(engine, StorageSettings.DEFAULTS, space, why -> {})) {
      put(0, 3);
      LocalRecord record = directory.store(7).get(CART);
      var ask = new FindMatching(1, 7, List.of(entry(0)), NOW, replies.getRef());
      Store store = Harmless.store(writer);
      vnode =
          BehaviorTestKit.create(
              Vnode.create(
                  store,
                  MemoryVnodes.dependencies(
                      directory, () -> NOW, VerifiedReplicas.allVerified(), fences)));
      disk.stall();
      store.put(
          CART, LocalRecord.NONE, record, Durability.SYNC, new WriteResult(() -> {}, why -> {}));
      disk.awaitStalledWrite();
      vnode.run(ask);
      disk.next(FailingEngine.Next.FAILS);
      disk.goOn();
    }
    assertThat(replies.receiveMessage()).isEqualTo(new Refused(1, ANN, Reason.STORE_FAILED));
  }

  @Test
  void cleansUpOnlyUnchangedRecords() {
    put(0, 3);
    put(1, 3);
    fences.adopt(7, SETTLED);
    LeafEntry changed = new LeafEntry(key(1), entry(1).digest() + 1);
    assertThat(answerTo(cleanUp(SETTLED, entry(0), changed)))
        .isEqualTo(new RecordsCleanedUp(1, ANN, 1));
    assertThat(page(Blob.EMPTY, 10_000, 1, 100).copies())
        .extracting(RecordCopy::key)
        .containsExactly(key(1));
  }

  /** A record that a loss of power restores could be older than a reaped delete. */
  @Test
  void syncsCleanupBeforeItResponds() {
    put(0, 3);
    fences.adopt(7, SETTLED);
    long before = directory.writer().stats().totals().syncedBatches();
    assertThat(answerTo(cleanUp(SETTLED, entry(0)))).isEqualTo(new RecordsCleanedUp(1, ANN, 1));
    assertThat(directory.writer().stats().totals().syncedBatches()).isEqualTo(before + 1);
  }

  /** The new ring may have made this node a replica again. */
  @Test
  void cleansUpNothingWhenRingChanged() {
    put(0, 3);
    fences.adopt(7, SETTLED);
    fences.adopt(7, 8 << 2);
    assertThat(answerTo(cleanUp(SETTLED, entry(0))))
        .isEqualTo(new Refused(1, ANN, Reason.RING_CHANGED));
    assertThat(page(Blob.EMPTY, 10_000, 1, 100).copies()).hasSize(1);
  }

  private void put(int number, int replicas) {
    assertThat(answerTo(merge(VnodeProtocol.UNFENCED, key(number), replicas)))
        .isEqualTo(new Stored(1, ANN));
  }

  private RecordPage page(Blob after, long bytes, int least, int most) {
    return (RecordPage)
        answerTo(new FetchRecords(1, 7, after, bytes, least, most, NOW, replies.getRef()));
  }

  private Reply answerTo(Command command) {
    vnode.run(command);
    Awaitility.await().until(replies::hasMessages);
    return replies.receiveMessage();
  }

  private Get get(long stamp) {
    return new Get(1, 7, stamp, CART, NOW, replies.getRef());
  }

  private Fence fence(long least) {
    return new Fence(1, 7, least, NOW, replies.getRef());
  }

  private CreateVersion create(long stamp) {
    return new CreateVersion(
        1,
        7,
        stamp,
        CART,
        VersionVector.EMPTY,
        Value.text("milk"),
        Identities.atMillis(NOW),
        policy(3),
        Durability.OS,
        NOW,
        bytes -> true,
        replies.getRef());
  }

  private Merge merge(long stamp, Key key, int replicas) {
    return new Merge(
        1,
        7,
        stamp,
        key,
        siblings(),
        policy(replicas),
        MergeCause.TRANSFER,
        Durability.OS,
        NOW,
        replies.getRef());
  }

  private CleanUpRecords cleanUp(long stamp, LeafEntry... entries) {
    return new CleanUpRecords(1, 7, stamp, List.of(entries), NOW, replies.getRef());
  }

  private static Key key(int number) {
    return Key.of("carts", "k" + (100 + number));
  }

  private static LeafEntry entry(int number) {
    return new LeafEntry(key(number), EntryDigest.of(key(number), siblings()).digest());
  }

  private static Siblings siblings() {
    return Siblings.of(
        new Version(new Dot(1, 1), new HybridTime(1), VersionVector.EMPTY, Value.text("milk")));
  }

  private static ReplicationPolicy policy(int replicas) {
    return new ReplicationPolicy(replicas, Reconciliation.KEEP_SIBLINGS);
  }
}
