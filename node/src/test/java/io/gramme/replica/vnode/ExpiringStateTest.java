package io.gramme.replica.vnode;

import static io.gramme.replica.vnode.ExpiringReplica.adding;
import static io.gramme.replica.vnode.ExpiringReplica.removing;
import static io.gramme.replica.vnode.ExpiringReplica.time;
import static io.gramme.replica.vnode.ExpiringReplica.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of replicas about data types that expire. */
class ExpiringStateTest {

  private static final Key CART = Key.of("carts", "ann");

  private final ExpiringReplica ann = new ExpiringReplica(1);
  private final ExpiringReplica bob = new ExpiringReplica(2);
  private final ExpiringReplica cat = new ExpiringReplica(3);

  @Test
  void keyLivesUntilTheLatestEndOfItsUpdates() {
    ann.at(1, adding("a", 9)).at(2, adding("b", 1));
    assertThat(ann.readAt(9)).containsExactly("a", "b");
    assertThat(ann.readAt(10)).isEmpty();
    assertThat(ann.at(9, adding("c", 9)).readAt(17)).containsExactly("a", "b", "c");
  }

  @Test
  void concurrentStatesExpireTogether() {
    ann.at(1, adding("a", 9)).receive(bob.at(2, adding("b", 18)).siblings());
    assertThat(ann.siblings().firstExpiryMillis()).hasValue(20_000);
    assertThat(ann.scanAt(19).readAt(19)).containsExactly("a", "b");
    assertThat(ann.scanAt(20).siblings().isDeleted()).isTrue();
    assertThat(ann.siblings().firstExpiryMillis()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void expiredContentStaysAwayWhenAReplicaWithoutARecordUpdates(int lifetime) {
    ann.at(1, adding("a", 9)).receive(bob.at(12, adding("c", lifetime)).siblings());
    assertThat(ann.readAt(12)).containsExactly("c");
    assertThat(ann.readAt(9)).as("by a slow clock").containsExactly("c");
    assertThat(ann.scanAt(12).at(13, adding("d", lifetime)).siblings().size()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 9, 3_600})
  void updateStaysWhileTheOtherSideOfASplitKeepsItsKeyAlive(int lifetime) {
    bob.receive(ann.at(1, adding("tea", 9)).siblings());
    ann.at(2, adding("jam", 9)).at(3, removing("tea", 9));
    for (int second = 4; second < 30; second += 5) bob.at(second, adding("milk", lifetime));

    assertThat(bob.receive(ann.siblings()).readAt(30)).containsExactly("jam", "milk");
  }

  @Test
  void updateStaysWhenItsOwnReplicaFindsTheKeyExpiredBeforeTheMerge() {
    bob.at(1, adding("milk", 99));
    ann.at(2, adding("jam", 9)).at(20, adding("egg", 2)).at(30, adding("tea", 9));
    assertThat(ann.readAt(30)).containsExactly("tea");

    assertThat(ann.receive(bob.siblings()).readAt(30)).containsExactly("egg", "jam", "milk", "tea");
  }

  @Test
  void deleteEndsNoUpdateThatItHasNotRead() {
    ann.at(1, adding("jam", 9)).receive(bob.at(2, adding("milk", 99)).siblings());
    cat.at(20, adding("tea", 9)).deleteAt(21);

    assertThat(ann.receive(cat.siblings()).readAt(22)).containsExactly("jam", "milk");
  }

  @Test
  void permanentUpdateOfAFastClientEndsNoState() {
    var change =
        bob.decide(Identities.at(time(7_200)).repeated(), 2, VersionVector.EMPTY, adding("b", 0));
    ann.at(1, adding("a", 1_800)).receive(((Change.Store) change).record().siblings());

    assertThat(ann.at(3, adding("c", 1_800)).readAt(3)).containsExactly("a", "b", "c");
  }

  @Test
  void writesNoTimesBeforeFormat6() {
    ann.writeFormat6(false);
    VersionVector read = ann.at(1, adding("a", 9)).siblings().context();
    ann.at(2, adding("b", 9)).at(3, read, update(new Operation.Delete(), 0));

    assertThat(ann.siblings().versions()).hasSize(2).noneMatch(Version::needsFormat6);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void replicaThatHasMissedAnUpdateRemovesNothingThatItKeepsAlive(boolean scans) {
    ann.receive(bob.at(1, adding("a", 9)).siblings()).at(8, adding("b", 10));
    if (scans) bob.scanAt(11);
    assertThat(bob.at(12, adding("c", 10)).readAt(12)).containsExactly("c");
    assertThat(bob.receive(ann.siblings()).readAt(12)).containsExactly("a", "b", "c");
  }

  @Test
  void removeAfterExpiryConcernsWhatAnotherReplicaHasKeptAlive() {
    ann.receive(bob.at(1, adding("a", 9)).siblings()).at(8, adding("b", 10));
    bob.at(12, removing("a", 10)).receive(ann.siblings());
    assertThat(bob.readAt(12)).containsExactly("b");
  }

  @Test
  void counterBeginsAtZeroAfterExpiryAndAddsWhatWasKeptAlive() {
    bob.at(1, update(new Operation.Increment(1), 9));
    ann.receive(bob.siblings()).at(8, update(new Operation.Increment(10), 10));
    assertThat(total(bob.at(12, update(new Operation.Increment(100), 10)))).isEqualTo(100);
    assertThat(total(bob.receive(ann.siblings()))).isEqualTo(111);
  }

  @Test
  void deletedContentStaysAwayAfterTheNextContentHasExpired() {
    cat.receive(ann.at(1, adding("deleted", 0)).siblings());
    ann.deleteAt(2).at(3, adding("b", 2)).at(9, adding("c", 9));
    assertThat(cat.receive(ann.siblings()).readAt(9)).containsExactly("c");
  }

  @Test
  void stateOfAnEarlierReleaseKeepsSupersedingItsDelete() {
    cat.receive(ann.at(1, adding("deleted", 0)).siblings());
    ann.deleteAt(2).replaceAt(3, "b", 2).at(4, adding("b", 2)).at(9, adding("c", 9));

    assertThat(cat.receive(ann.siblings()).readAt(9)).containsExactly("c");
    assertThat(ann.scanAt(10).deleteAt(10).siblings().size()).isOne();
  }

  @Test
  void deleteKeepsTheEndOfWhatItLeaves() {
    VersionVector read = ann.at(1, adding("a", 9)).siblings().context();
    ann.at(2, adding("b", 1)).at(3, read, update(new Operation.Delete(), 0));
    assertThat(ann.readAt(9)).containsExactly("b");
    assertThat(ann.readAt(10)).isEmpty();
  }

  @Test
  void recordStaysSmallWhenAKeyExpiresAgainAndAgain() {
    for (int second = 2; second < 200; second += 2) ann.at(second, adding("a", 1));
    assertThat(ann.siblings().size()).as("a state and 8 that have expired").isEqualTo(9);
    assertThat(ann.siblings().seen().withoutRequests().size()).isEqualTo(9);
    for (int second = 200; second < 400; second += 4)
      ann.at(second, adding("a", 2)).deleteAt(second + 1).at(second + 2, adding("b", 1));

    ann.scanAt(400).at(400, adding("c", 1));
    assertThat(ann.siblings().size()).as("a delete and a state").isEqualTo(2);
  }

  @Test
  void removesDoNotWaitForWritesOfAnEmptiedState() {
    ann.at(1, adding("a", 0)).deleteAt(2).replaceAt(3, "b", 1);
    ann.at(9, VersionVector.EMPTY, adding("c", 9)).at(10, removing("c", 9));
    assertThat(ann.siblings().size()).isEqualTo(2);
    assertThat(ann.siblings().state().pendingRemoves()).isZero();
  }

  @Test
  void digestShowsAnEmptiedStateOnlyBesideOneThatLives() {
    Siblings full = ann.at(1, adding("a", 9)).siblings();
    Siblings emptied = ann.scanAt(10).siblings();
    Siblings other = bob.at(2, adding("b", 99)).siblings();
    assertThat(EntryDigest.of(CART, emptied)).isEqualTo(EntryDigest.of(CART, full));
    assertThat(EntryDigest.of(CART, emptied.merge(other)))
        .isNotEqualTo(EntryDigest.of(CART, full.merge(other)));
    assertThat(DigestRead.of(CART, emptied)).isNotEqualTo(DigestRead.of(CART, full));
  }

  @Test
  void rejectsTimeOfFastClientAlsoAtReplicaWithoutRecord() {
    Change refused = new Change.Refuse(Reason.CONTEXT_OUTDATED);
    WriteIdentity fast = Identities.at(time(3_600)).repeated();
    VersionVector future = cat.at(3_600, adding("c", 0)).siblings().context();
    ann.at(1, adding("a", 1_800));
    assertThat(ann.decide(fast, 2, VersionVector.EMPTY, adding("b", 0))).isEqualTo(refused);
    assertThat(ann.decide(Identities.at(time(2)), 2, future, adding("b", 9))).isEqualTo(refused);
    assertThat(bob.decide(fast, 2, VersionVector.EMPTY, adding("b", 9))).isEqualTo(refused);
  }

  @Test
  void rejectsRepeatWhoseFirstCopyMayHaveExpired() {
    WriteIdentity repeat = Identities.at(time(1)).repeated();
    assertThat(ann.at(9, adding("c", 9)).decide(repeat, 9, VersionVector.EMPTY, adding("a", 2)))
        .isEqualTo(new Change.Refuse(Reason.REPEAT_TOO_LATE));
  }

  @Test
  void updateKeepsItsLifetimeWhenAStoredTimeIsFarAhead() {
    ann.at(3_600, adding("a", 1)).deleteAt(3_600).at(1, VersionVector.EMPTY, adding("b", 9));
    assertThat(ann.at(2, VersionVector.EMPTY, adding("c", 9)).readAt(9)).containsExactly("b", "c");
  }

  private static long total(ExpiringReplica replica) {
    DataValue value = DataValue.of(DataType.COUNTER, replica.siblings().state());
    return ((DataValue.Number) value).value().longValueExact();
  }
}
