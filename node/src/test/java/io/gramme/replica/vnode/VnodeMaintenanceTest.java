package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.Branch;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.BuildIndexes;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.EntriesScrubbed;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.IndexesBuilt;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ScrubEntries;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.TreeProtocol.Branches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetBranches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.protocol.TreeProtocol.Leaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Hash trees, tombstones, expired values and damaged records of one vnode. */
class VnodeMaintenanceTest extends VnodeFixture {

  @Test
  void scrubRemovesDamagedRecordAndMarksReplicaUnverified() {
    answerTo(create("milk", VersionVector.EMPTY));
    MemoryVnodes.damage(directory, 7);
    EntriesScrubbed scrubbed = (EntriesScrubbed) answerTo(scrub());
    assertThat(scrubbed.removed()).isEqualTo(1);
    assertThat(scrubbed.last()).isEqualTo(Blob.EMPTY);
    assertThat(answerTo(get(NOW)))
        .isEqualTo(new KeyRead(1, ANN, Siblings.NONE, ReplicationPolicy.NONE, false));
    assertThat(stats.total(Metric.SCRUB_DAMAGED)).isEqualTo(1);
  }

  @Test
  void buildsIndexesInSlicesAfterRemovalOfDamagedRecord() {
    answerTo(create("milk", VersionVector.EMPTY));
    MemoryVnodes.damage(directory, 7);
    answerTo(scrub());
    answerTo(create("bread", VersionVector.EMPTY));
    assertThat(answerTo(new BuildIndexes(1, 7, 0, NOW, replies.getRef())))
        .isEqualTo(new IndexesBuilt(1, ANN, false));
    assertThat(answerTo(new BuildIndexes(1, 7, 9, NOW, replies.getRef())))
        .isEqualTo(new IndexesBuilt(1, ANN, true));
  }

  @Test
  void findsStoredKeysThroughHashTrees() {
    assertThat(answerTo(roots())).isEqualTo(new Roots(1, ANN, new TreeMap<>()));
    answerTo(create("milk", VersionVector.EMPTY));
    EntryDigest digest = digestOfCart();
    assertThat(((Roots) answerTo(roots())).roots()).containsOnlyKeys(3);
    int leaf = TreeShape.DEFAULT.leafOf(digest.keyHash());
    TreeNode above = new TreeNode(1, leaf / TreeShape.DEFAULT.width());
    Branches branches =
        (Branches)
            answerTo(
                new GetBranches(1, 7, 3, List.of(TreeNode.ROOT, above), NOW, replies.getRef()));
    assertThat(branches.branches()).extracting(Branch::node).containsExactly(TreeNode.ROOT, above);
    assertThat(branches.branches().get(1).childHashes().get(leaf % TreeShape.DEFAULT.width()))
        .isEqualTo(digest.digest());
    assertThat(answerTo(leaves(leaf, 0, 1)))
        .isEqualTo(new Leaves(1, ANN, List.of(new LeafEntry(CART, digest.digest()))));
    int part = (int) digest.keyHash() & 1;
    assertThat(((Leaves) answerTo(leaves(leaf, part, 2))).entries()).hasSize(1);
    assertThat(((Leaves) answerTo(leaves(leaf, 1 - part, 2))).entries()).isEmpty();
  }

  @Test
  void servesReadsWhileItLoadsLargeTrees() {
    for (int i = 0; i < 5_000; i++) vnode.run(mergeOf(Key.of("carts", "k" + i), sibling(1, "tea")));
    assertThat(replies.getAllReceived()).hasSize(5_000);
    vnode.run(roots());
    assertThat(answerTo(get(NOW))).isInstanceOf(KeyRead.class);
    vnode.runOne();
    assertThat(replies.receiveMessage()).isEqualTo(new Roots(1, ANN, directory.store(7).roots()));
  }

  @Test
  void rejectsLeavesLargerThanOneResponse() {
    byte[] name = new byte[Key.MAX_NAME_BYTES];
    List<Integer> all = IntStream.range(0, TreeShape.DEFAULT.leaves()).boxed().toList();
    for (int i = 0; i < 70; i++) {
      byte[] each = name.clone();
      each[0] = (byte) i;
      Key key = new Key(CART.bucket(), Blob.wrap(each));
      answerTo(mergeOf(key, sibling(i + 1, "v")));
    }
    assertRefused(
        new GetLeaves(1, 7, 3, all, 0, 1, NOW, replies.getRef()), Reason.ANSWER_TOO_LARGE);
    assertThat(answerTo(new GetLeaves(1, 7, 3, all, 0, 4, NOW, replies.getRef())))
        .isInstanceOf(Leaves.class);
  }

  @Test
  void syncsOnlyExactMatches() {
    expireAll();
    LeafEntry held = new LeafEntry(CART, digestOfCart().digest());
    LeafEntry other = new LeafEntry(CART, held.digest() + 1);
    LeafEntry absent = new LeafEntry(Key.of("carts", "bob"), 0);
    assertThat(answerTo(confirm(held, other, absent)))
        .isEqualTo(new MatchingSynced(1, ANN, List.of(held)));
    assertThat(answerTo(confirm(other))).isEqualTo(new MatchingSynced(1, ANN, List.of()));
  }

  @Test
  void reapsOnlyExactMatch() {
    expireAll();
    LeafEntry tombstone = new LeafEntry(CART, digestOfCart().digest());
    assertThat(answerTo(reap(new LeafEntry(CART, tombstone.digest() + 1))))
        .isEqualTo(new TombstonesReaped(1, ANN, 0));
    assertThat(((KeyRead) answerTo(get(NOW))).siblings().isDeleted()).isTrue();
    assertThat(answerTo(reap(tombstone))).isEqualTo(new TombstonesReaped(1, ANN, 1));
    assertThat(((KeyRead) answerTo(get(NOW))).siblings()).isEqualTo(Siblings.NONE);
    assertThat(((Roots) answerTo(roots())).roots().values()).allMatch(root -> root == 0);
    assertThat(stats.total(Metric.TOMBSTONES_REAPED)).isEqualTo(1);
  }

  @Test
  void reapsNoValue() {
    answerTo(create("milk", VersionVector.EMPTY));
    assertThat(answerTo(reap(new LeafEntry(CART, digestOfCart().digest()))))
        .isEqualTo(new TombstonesReaped(1, ANN, 0));
    assertThat(((KeyRead) answerTo(get(NOW))).siblings().isEmpty()).isFalse();
  }

  @Test
  void findsOldTombstonesWithReplicaCount() {
    expireAll();
    LeafEntry tombstone = new LeafEntry(CART, digestOfCart().digest());
    TombstonesFound old = (TombstonesFound) answerTo(tombstones(Long.MAX_VALUE));
    assertThat(old.tombstones()).containsExactly(new DeletedKey(tombstone, 3));
    assertThat(old.total()).isEqualTo(1);
    TombstonesFound young = (TombstonesFound) answerTo(tombstones(old.oldestMillis()));
    assertThat(young.tombstones()).isEmpty();
    assertThat(young.oldestMillis()).isEqualTo(old.oldestMillis());
  }

  @Test
  void ignoresAnswersAfterEnd() {
    expireAll();
    LeafEntry tombstone = new LeafEntry(CART, digestOfCart().digest());
    long late = NOW - TOLERANCE - 1;
    assertRefused(
        new SyncMatching(1, 7, List.of(tombstone), late, replies.getRef()), Reason.DEADLINE_PASSED);
    assertRefused(
        new ReapTombstones(1, 7, List.of(tombstone), late, replies.getRef()),
        Reason.DEADLINE_PASSED);
    assertThat(((KeyRead) answerTo(get(NOW))).siblings().isDeleted()).isTrue();
  }

  private void expireAll() {
    VersionCreated created = (VersionCreated) answerTo(create("milk", VersionVector.EMPTY));
    answerTo(
        new CreateVersion(
            1,
            7,
            CART,
            created.siblings().seen(),
            new Tombstone(),
            Identities.atMillis(NOW),
            new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
            Durability.OS,
            NOW,
            replies.getRef()));
  }

  @Test
  void replacesExpiredValueByTombstone() {
    answerTo(makeExpiring(5));
    Siblings made = ((KeyRead) answerTo(get(NOW))).siblings();
    EntryDigest digest = digestOfCart();
    assertThat(answerTo(expire(NOW + 5_000, 10))).isEqualTo(new Expired(1, ANN, 0, false));
    assertThat(answerTo(expire(NOW + 5_001, 0))).isEqualTo(new Expired(1, ANN, 0, true));
    assertThat(((KeyRead) answerTo(get(NOW))).siblings()).isEqualTo(made);
    assertThat(answerTo(expire(NOW + 5_001, 10))).isEqualTo(new Expired(1, ANN, 1, false));
    assertThat(answerTo(expire(NOW + 5_001, 0))).isEqualTo(new Expired(1, ANN, 0, false));
    Siblings expired = ((KeyRead) answerTo(get(NOW))).siblings();
    assertThat(expired).isEqualTo(made.asOf(NOW + 5_000));
    assertThat(expired.isDeleted()).isTrue();
    assertThat(digestOfCart()).isEqualTo(digest);
    assertThat(((TombstonesFound) answerTo(tombstones(Long.MAX_VALUE))).total()).isEqualTo(1);
    assertThat(stats.total(Metric.VERSIONS_EXPIRED)).isEqualTo(1);
  }

  @Test
  void expiresAtMostRequestedKeys() {
    for (int i = 0; i < 3; i++) {
      Key key = Key.of("carts", "k" + i);
      answerTo(mergeOf(key, fading(i + 1)));
    }
    assertThat(answerTo(expire(NOW, 2))).isEqualTo(new Expired(1, ANN, 2, true));
    assertThat(answerTo(expire(NOW, 2))).isEqualTo(new Expired(1, ANN, 1, false));
  }

  @Test
  void keepsTombstoneWhenAnotherReplicaStoresExpiredValue() {
    answerTo(makeExpiring(5));
    Siblings made = ((KeyRead) answerTo(get(NOW))).siblings();
    answerTo(expire(NOW + 5_001, 10));
    answerTo(mergeOf(CART, made));
    assertThat(((KeyRead) answerTo(get(NOW))).siblings().isDeleted()).isTrue();
  }

  /**
   * Its digest equals that of the tombstone. If it matched, the tombstone could be reaped while a
   * replica still has the value.
   */
  @Test
  void doesNotMatchExpiringValueWithItsTombstone() {
    answerTo(makeExpiring(5));
    LeafEntry entry = new LeafEntry(CART, digestOfCart().digest());
    assertThat(answerTo(confirm(entry))).isEqualTo(new MatchingSynced(1, ANN, List.of()));
    answerTo(expire(NOW + 5_001, 10));
    assertThat(answerTo(confirm(entry))).isEqualTo(new MatchingSynced(1, ANN, List.of(entry)));
    assertThat(answerTo(reap(entry))).isEqualTo(new TombstonesReaped(1, ANN, 1));
    assertThat(answerTo(expire(Long.MAX_VALUE, 0))).isEqualTo(new Expired(1, ANN, 0, false));
  }

  @Test
  void endsSliceOfExpiryAtLargeRecords() {
    Value value = Value.text("x".repeat(2 << 20)).expiring(new Expiry.At(NOW / 2));
    Siblings large =
        Siblings.of(new Version(new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, value));
    var policy = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
    for (String name : List.of("a", "b", "c"))
      answerTo(
          new VnodeProtocol.Merge(
              1,
              7,
              Key.of("carts", name),
              large,
              policy,
              VnodeProtocol.MergeCause.WRITE,
              Durability.OS,
              NOW,
              replies.getRef()));

    assertThat(answerTo(expire(NOW, 10))).isEqualTo(new Expired(1, ANN, 2, true));
    assertThat(answerTo(expire(NOW, 10))).isEqualTo(new Expired(1, ANN, 1, false));
  }

  private static Siblings fading(long actor) {
    Value value = Value.text("egg").expiring(new Expiry.At(NOW / 2));
    return Siblings.of(
        new Version(new Dot(actor, 1), HybridTime.ofMillis(actor), VersionVector.EMPTY, value));
  }

  private CreateVersion makeExpiring(long seconds) {
    return new CreateVersion(
        1,
        7,
        CART,
        VersionVector.EMPTY,
        Value.text("milk").expiring(new Expiry.After(seconds).writtenAt(NOW)),
        Identities.atMillis(NOW),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
        Durability.OS,
        NOW,
        replies.getRef());
  }

  private Expire expire(long beforeMillis, int limit) {
    return new Expire(1, 7, beforeMillis, limit, NOW, replies.getRef());
  }

  private EntryDigest digestOfCart() {
    return EntryDigest.of(CART, ((KeyRead) answerTo(get(NOW))).siblings());
  }

  private GetRoots roots() {
    return new GetRoots(1, 7, NOW, replies.getRef());
  }

  private GetLeaves leaves(int leaf, int part, int parts) {
    return new GetLeaves(1, 7, 3, List.of(leaf), part, parts, NOW, replies.getRef());
  }

  private SyncMatching confirm(LeafEntry... entries) {
    return new SyncMatching(1, 7, List.of(entries), NOW, replies.getRef());
  }

  private ReapTombstones reap(LeafEntry... entries) {
    return new ReapTombstones(1, 7, List.of(entries), NOW, replies.getRef());
  }

  private FindTombstones tombstones(long beforeMillis) {
    return new FindTombstones(1, 7, Blob.EMPTY, beforeMillis, 10, NOW, replies.getRef());
  }

  private ScrubEntries scrub() {
    return new ScrubEntries(1, 7, Blob.EMPTY, 100, NOW, replies.getRef());
  }
}
