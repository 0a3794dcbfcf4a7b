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
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import org.junit.jupiter.api.Test;

/** Reads and writes of keys at one vnode. */
class VnodeTest extends VnodeFixture {

  @Test
  void returnsNoSiblingsForUnknownKey() {
    assertThat(answerTo(get(NOW)))
        .isEqualTo(new KeyRead(1, ANN, Siblings.NONE, ReplicationPolicy.NONE, true));
  }

  @Test
  void returnsCreatedVersion() {
    VersionCreated created = (VersionCreated) answerTo(create("milk", VersionVector.EMPTY));
    assertThat(created.siblings().size()).isEqualTo(1);
    assertThat(answerTo(get(NOW)))
        .isEqualTo(
            new KeyRead(
                1,
                ANN,
                created.siblings(),
                new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
                true));
  }

  @Test
  void storesMergedVersionAsSibling() {
    VersionCreated created = (VersionCreated) answerTo(create("milk", VersionVector.EMPTY));
    assertThat(answerTo(merge(1, "egg"))).isEqualTo(new Stored(1, ANN));
    KeyRead read = (KeyRead) answerTo(get(NOW));
    assertThat(read.siblings()).isEqualTo(created.siblings().merge(sibling(1, "egg")));
  }

  @Test
  void returnsDigestOfLargeValueWhenAccepted() {
    Siblings milk = ((VersionCreated) answerTo(create("milk", VersionVector.EMPTY))).siblings();
    int bytes = "text/plain".length() + "milk".length();
    assertThat(answerTo(getUpTo(bytes))).isInstanceOf(KeyRead.class);
    assertThat(answerTo(getUpTo(bytes - 1)))
        .isEqualTo(new DigestRead(1, ANN, DigestRead.of(CART, milk), bytes));
    assertThat(answerTo(get(NOW))).isInstanceOf(KeyRead.class);
    Siblings both = ((VersionCreated) answerTo(create("e", VersionVector.EMPTY))).siblings();
    assertThat(answerTo(getUpTo(bytes)))
        .isEqualTo(new DigestRead(1, ANN, DigestRead.of(CART, both), 25));
    assertThat(DigestRead.of(CART, both)).isNotEqualTo(DigestRead.of(CART, milk));
  }

  @Test
  void distinguishesDigestOfExpiredValueFromThatOfItsTombstone() {
    Siblings value = Siblings.of(expiring(NOW));
    assertThat(DigestRead.of(CART, value.asOf(NOW))).isNotEqualTo(DigestRead.of(CART, value));
  }

  @Test
  void returnsDigestWhenLargeValueHasDeletedSibling() {
    answerTo(create("milk", VersionVector.EMPTY));
    answerTo(mergeOf(CART, Siblings.of(tombstone())));
    assertThat(answerTo(getUpTo(1))).isInstanceOf(DigestRead.class);
  }

  @Test
  void writeWithoutContextSupersedesExpiredValue() {
    answerTo(mergeOf(CART, Siblings.of(expiring(NOW))));
    Siblings now = ((VersionCreated) answerTo(create("milk", VersionVector.EMPTY))).siblings();
    assertThat(now.versions()).extracting(Version::payload).containsExactly(Value.text("milk"));
  }

  @Test
  void writeWithoutContextLeavesValueThatExpiresLater() {
    answerTo(mergeOf(CART, Siblings.of(expiring(NOW + 1))));
    Siblings now = ((VersionCreated) answerTo(create("milk", VersionVector.EMPTY))).siblings();
    assertThat(now.versions()).hasSize(2).contains(expiring(NOW + 1));
  }

  private static Version expiring(long millis) {
    return new Version(
        new Dot(9, 1),
        HybridTime.ofMillis(1),
        VersionVector.EMPTY,
        Value.text("x").expiring(new Expiry.At(millis)));
  }

  private Get getUpTo(long bytes) {
    return new Get(1, 7, VnodeProtocol.UNFENCED, CART, bytes, NOW, replies.getRef());
  }

  private static Version tombstone() {
    return new Version(new Dot(9, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, new Tombstone());
  }

  @Test
  void countsEntriesPrunedFromPast() {
    VersionVector past = VersionVector.EMPTY;
    for (int actor = 1; actor <= 131; actor++)
      past = past.with(new Dot(actor, 1), HybridTime.ofMillis(actor));
    answerTo(create("milk", past));
    assertThat(stats.total(Metric.VECTOR_PRUNINGS)).isEqualTo(3);
  }

  @Test
  void rejectsWriteBeyondSiblingLimit() {
    answerTo(create("a", VersionVector.EMPTY));
    answerTo(create("b", VersionVector.EMPTY));
    assertRefused(create("c", VersionVector.EMPTY), Reason.TOO_MANY_SIBLINGS);
    assertThat(stats.total(Metric.SIBLING_CAP_REFUSALS)).isEqualTo(1);
    KeyRead read = (KeyRead) answerTo(get(NOW));
    assertThat(answerTo(create("abc", read.siblings().seen()))).isInstanceOf(VersionCreated.class);
  }

  @Test
  void mergesReplicaDataOfAnySize() {
    for (int actor = 1; actor <= 5; actor++) {
      assertThat(answerTo(merge(actor, "0123456789"))).isEqualTo(new Stored(1, ANN));
    }
    assertThat(((KeyRead) answerTo(get(NOW))).siblings().size()).isEqualTo(5);
  }

  @Test
  void rejectsWriteWhenSiblingsBecomeTooLarge() {
    answerTo(create("0123456789", VersionVector.EMPTY));
    assertRefused(create("0", VersionVector.EMPTY), Reason.OBJECT_TOO_LARGE);
  }

  @Test
  void rejectsExpiredCommandBeyondClockTolerance() {
    assertThat(answerTo(get(NOW - TOLERANCE))).isInstanceOf(KeyRead.class);
    assertRefused(get(NOW - TOLERANCE - 1), Reason.DEADLINE_PASSED);
    assertThat(stats.total(Metric.EXPIRED_REQUESTS_DROPPED)).isEqualTo(1);
  }

  @Test
  void rejectsReadsAndWritesWhenStoreIsClosed() {
    directory.close();
    assertRefused(get(NOW), Reason.STORE_FAILED);
    assertRefused(merge(1, "egg"), Reason.STORE_FAILED);
    assertRefused(create("milk", VersionVector.EMPTY), Reason.STORE_FAILED);
  }

  @Test
  void rejectsReadOfDamagedRecord() {
    answerTo(create("milk", VersionVector.EMPTY));
    MemoryVnodes.damage(directory, 7);
    assertRefused(get(NOW), Reason.RECORD_DAMAGED);
    assertRefused(merge(1, "egg"), Reason.RECORD_DAMAGED);
    assertRefused(create("milk", VersionVector.EMPTY), Reason.RECORD_DAMAGED);
  }

  /** The former replicas still store the key. */
  @Test
  void keyKeepsItsReplicasWhenItsBucketAsksForFewer() {
    answerTo(create("milk", VersionVector.EMPTY));
    ReplicationPolicy one = new ReplicationPolicy(1, Reconciliation.KEEP_SIBLINGS);
    answerTo(
        new CreateVersion(
            1,
            7,
            CART,
            VersionVector.EMPTY,
            new Tombstone(),
            Identities.atMillis(NOW),
            one,
            Durability.OS,
            NOW,
            replies.getRef()));
    assertThat(((KeyRead) answerTo(get(NOW))).policy().replicas()).isEqualTo(3);
  }

  @Test
  void keepsOnlyNewestVersionWhenBucketAllowsNoSiblings() {
    answerTo(merge(1, "old", Reconciliation.LAST_WRITE_WINS, HybridTime.ofMillis(1)));
    answerTo(merge(2, "new", Reconciliation.LAST_WRITE_WINS, HybridTime.ofMillis(2)));
    KeyRead read = (KeyRead) answerTo(get(NOW));
    assertThat(read.siblings().versions()).extracting(Version::dot).containsExactly(new Dot(2, 1));
    assertThat(stats.total(Metric.LAST_WRITE_DISCARDS)).isEqualTo(1);
  }

  @Test
  void returnsWhetherNotFoundIsVerified() {
    verified.markUnverified(7);
    assertThat(((KeyRead) answerTo(get(NOW))).isVerified()).isFalse();
    verified.markVerified(7, verified.lossCount(7));
    assertThat(((KeyRead) answerTo(get(NOW))).isVerified()).isTrue();
    verified.markUnverified(8);
    assertThat(((KeyRead) answerTo(get(NOW))).isVerified()).isTrue();
  }

  @Test
  void staysUnverifiedWhenLossFollowsStartOfSession() {
    verified.markUnverified(7);
    int begun = verified.lossCount(7);
    verified.markUnverified(7);
    verified.markVerified(7, begun);
    assertThat(verified.isVerified(7)).isFalse();
  }

  @Test
  void countsOneLossForRepeatedDamageReports() {
    answerTo(create("milk", VersionVector.EMPTY));
    MemoryVnodes.damage(directory, 7);
    assertRefused(get(NOW), Reason.RECORD_DAMAGED);
    assertRefused(get(NOW), Reason.RECORD_DAMAGED);
    assertThat(verified.lossCount(7)).isEqualTo(1);
    assertThat(verified.damaged()).containsExactly(7);
  }
}
