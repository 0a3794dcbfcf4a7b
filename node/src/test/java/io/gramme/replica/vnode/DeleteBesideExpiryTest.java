package io.gramme.replica.vnode;

import static io.gramme.replica.vnode.ExpiringReplica.adding;
import static io.gramme.replica.vnode.ExpiringReplica.removing;
import static io.gramme.replica.vnode.ExpiringReplica.time;
import static io.gramme.replica.vnode.ExpiringReplica.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.replica.vnode.RecordRules.Change;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann deletes a cart and fills it again. Bob misses that, and keeps the old content alive. */
class DeleteBesideExpiryTest {

  private static final DataTypeUpdate DELETE = update(new Operation.Delete(), 0);

  private final ExpiringReplica ann = new ExpiringReplica(1);
  private final ExpiringReplica bob = new ExpiringReplica(2);
  private final ExpiringReplica cat = new ExpiringReplica(3);

  @BeforeEach
  void split() {
    bob.receive(ann.at(1, adding("tea", 9)).siblings()).at(2, adding("pen", 99));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deleteOutlastsTheNextContent(boolean dropsIt) {
    ann.deleteAt(3).at(4, adding("milk", 9)).at(5, adding("jam", 9));
    if (dropsIt) ann.scanAt(20).at(21, adding("pen", 9));

    assertThat(healed()).containsExactly("pen");
  }

  @Test
  void deleteThatLeavesAnElementOutlastsIt() {
    VersionVector read = ann.siblings().context();
    ann.at(3, adding("milk", 9)).at(4, read, DELETE);

    assertThat(ann.readAt(4)).containsExactly("milk");
    assertThat(healed()).containsExactly("pen");
  }

  @Test
  void deleteOutlastsAConcurrentStateThatAnUpdateMerges() {
    ann.receive(cat.receive(ann.siblings()).deleteAt(3).siblings().merge(milkAtAnn()));
    ann.at(5, adding("jam", 9));

    assertThat(healed()).containsExactly("pen");
  }

  @Test
  void deleteOutlastsTheNextContentAtAReplicaThatLacksWhatItRemoves() {
    cat.at(3, ann.siblings().context(), DELETE).at(4, adding("milk", 9)).scanAt(20);
    ann.receive(cat.siblings());

    assertThat(healed()).containsExactly("pen");
  }

  @Test
  void deleteKeepsARemoveThatStillWaits() {
    cat.at(3, ann.siblings().context(), removing("tea", 99)).deleteAt(4).at(5, adding("milk", 9));
    ann.receive(cat.siblings()).at(6, adding("jam", 9));

    assertThat(healed()).containsExactly("pen");
  }

  @Test
  void deleteStillRemovesTheLateCopyOfAnAdd() {
    WriteIdentity repeat = Identities.at(time(3)).repeated();
    for (ExpiringReplica replica : List.of(ann, bob))
      replica.receive(
          ((Change.Store) replica.decide(repeat, 3, VersionVector.EMPTY, adding("egg", 9)))
              .record()
              .siblings());
    VersionVector read = ann.siblings().context();
    ann.at(4, adding("milk", 9)).at(5, read, DELETE);

    assertThat(healed()).containsExactly("pen");
  }

  @Test
  void expiredContentBesideADeleteStaysIfAnotherReplicaHasKeptItAlive() {
    ann.deleteAt(3).at(4, adding("milk", 9));
    bob.receive(ann.siblings()).at(5, adding("ink", 99));
    ann.scanAt(20).at(21, adding("jam", 99));

    assertThat(healed()).containsExactly("ink", "jam", "milk", "pen");
  }

  @Test
  void recordStaysSmallWhenAKeyIsDeletedAgainAndAgain() {
    for (int second = 3; second < 300; second += 3) {
      VersionVector read = ann.deleteAt(second).at(second, adding("a", 9)).siblings().context();
      ann.at(second + 1, adding("b", 9)).at(second + 2, read, DELETE);
    }

    assertThat(ann.siblings().size()).isEqualTo(2);
    assertThat(ann.siblings().seen().withoutRequests().size()).isEqualTo(2);
    assertThat(ann.siblings().state().pendingRemoves()).isZero();
    assertThat(ann.at(300, adding("c", 0)).siblings().size()).isOne();
  }

  private Siblings milkAtAnn() {
    return ann.at(4, adding("milk", 9)).siblings();
  }

  /** The split lasts until Ann has emptied her content. */
  private List<String> healed() {
    return bob.at(30, adding("pen", 99)).receive(ann.scanAt(20).siblings()).readAt(30);
  }
}
