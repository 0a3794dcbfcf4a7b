package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The writer n has written once, at the time n. The vnode keeps 20 entries in any case. */
class LongPastsTest extends VnodeFixture {

  private int writes;

  @Test
  void keepsAllWritersWithoutProof() {
    writers(1, 30);
    assertThat(confirmed(unproven(NOW))).hasSize(1);
    answerTo(create("new", stored().context()));
    answerTo(merge(1, "old"));
    assertThat(stored().size()).isOne();
  }

  @Test
  void omitsProvenWritersAlthoughKeyIsWrittenDuringRound() {
    writers(1, 29);
    write();
    List<LeafEntry> entries = unproven(NOW);
    write();
    assertThat(confirmed(entries)).hasSize(1);
    write();
    assertThat(answerTo(new ReapTombstones(1, 7, entries, NOW, replies.getRef())))
        .isEqualTo(new TombstonesReaped(1, ANN, 0));
    assertThat(unproven(NOW)).isEmpty();
    write();
    VersionVector past = stored().versions().get(0).past().withoutRequests();
    assertThat(past.size()).isEqualTo(20);
    assertThat(past.counterOf(10)).isZero();
    assertThat(past.counterOf(11)).isOne();
  }

  @Test
  void confirmsNoSurplusOfWhichItStoresVersion() {
    answerTo(merge(1, "old"));
    writers(2, 30);
    assertThat(confirmed(List.of(LeafEntry.ofSurplus(CART, vector(1, 10))))).isEmpty();
    assertThat(confirmed(List.of(LeafEntry.ofSurplus(CART, vector(2, 10))))).hasSize(1);
  }

  @Test
  void asksForNoProofDuringGracePeriod() {
    writers(1, 30);
    assertThat(unproven(10)).isEmpty();
    assertThat(unproven(11)).hasSize(1);
  }

  @Test
  void supersedesVersionOfAbsentReplicaAfterAnyNumberOfWriters() {
    VersionVector past = vector(1, 21);
    for (int writer = 22; writer < 1_000; writer++)
      past = Pasts.bounded(past.join(vector(writer, writer)), Pasts.MAX_ENTRIES, Siblings.NONE);
    assertThat(past.size()).isEqualTo(Pasts.MAX_ENTRIES);
    assertThat(past.covers(vector(1, 32).join(vector(904, 999)))).isTrue();
  }

  @Test
  void supersedesStoredVersionAtMaximumLength() {
    assertThat(Pasts.bounded(vector(1, 300), Pasts.MAX_ENTRIES, sibling(100, "old")).counterOf(100))
        .isOne();
  }

  private void write() {
    var create = create("new", stored().context());
    answerTo(
        new CreateVersion(
            1,
            7,
            CART,
            create.seen(),
            create.payload(),
            Identities.atMillis(NOW + ++writes),
            create.policy(),
            create.durability(),
            NOW,
            replies.getRef()));
  }

  /** Stores the version of the last writer, which has read those of the others. */
  private void writers(int first, int last) {
    var version =
        new Version(
            new Dot(last, 1), HybridTime.ofMillis(last), vector(first, last - 1), Value.text("x"));
    answerTo(mergeOf(CART, Siblings.of(version)));
  }

  private static VersionVector vector(int first, int last) {
    VersionVector all = VersionVector.EMPTY;
    for (int n = first; n <= last; n++) all = all.with(new Dot(n, 1), HybridTime.ofMillis(n));
    return all;
  }

  private List<LeafEntry> unproven(long beforeMillis) {
    var find = new FindTombstones(1, 7, Blob.EMPTY, beforeMillis, 10, NOW, replies.getRef());
    return ((TombstonesFound) answerTo(find)).tombstones().stream().map(DeletedKey::entry).toList();
  }

  private List<LeafEntry> confirmed(List<LeafEntry> entries) {
    return ((MatchingSynced) answerTo(new SyncMatching(1, 7, entries, NOW, replies.getRef())))
        .entries();
  }

  private Siblings stored() {
    return ((KeyRead) answerTo(get(NOW))).siblings();
  }
}
