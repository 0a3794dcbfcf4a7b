package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ALL;
import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.plan.Change;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class StagedChangesProperties {

  private static final RingId RING = new RingId("a".repeat(32));

  @Property(tries = 300)
  void mergeIsCommutative(@ForAll long seed) {
    Random random = new Random(seed);
    StagedChanges one = any(random, ANN);
    StagedChanges other = any(random, BOB);
    StagedChanges third = any(random, new NodeId("cat"));
    assertThat(one.merge(other)).isEqualTo(other.merge(one));
    assertThat(one.merge(other).merge(third)).isEqualTo(one.merge(other.merge(third)));
    assertThat(one.merge(one)).isEqualTo(one);
    assertThat(one.digest() == other.digest()).isEqualTo(one.equals(other));
  }

  /** Even if the clock of the clearing node is behind. */
  @Property(tries = 100)
  void clearRemovesEarlierChangesOnly(@ForAll long seed) {
    Random random = new Random(seed);
    StagedChanges staged = any(random, ANN);
    StagedChanges withdrawn = staged.withdrawn(random.nextInt(3), BOB);
    assertThat(withdrawn.changes()).isEmpty();
    assertThat(withdrawn.merge(staged).changes()).isEmpty();
    StagedChanges anew = withdrawn.with(new Change.Leave(ANN), 0, ANN);
    assertThat(anew.merge(staged).inOrder()).containsExactly(new Change.Leave(ANN));
  }

  @Example
  void laterChangeOfNodeReplacesEarlier() {
    StagedChanges staged =
        StagedChanges.none(RING)
            .with(new Change.Leave(BOB), 5, ANN)
            .with(new Change.Capacity(BOB, 200), 3, ANN);
    assertThat(staged.inOrder()).containsExactly(new Change.Capacity(BOB, 200));
  }

  private static StagedChanges any(Random random, NodeId author) {
    StagedChanges staged = StagedChanges.none(RING);
    for (int i = random.nextInt(5); i > 0; i--) {
      NodeId about = ALL.get(random.nextInt(3));
      staged =
          random.nextInt(4) == 0
              ? staged.withdrawn(random.nextInt(9), author)
              : staged.with(
                  new Change.Capacity(about, 1 + random.nextInt(9)), random.nextInt(9), author);
    }
    return staged;
  }
}
