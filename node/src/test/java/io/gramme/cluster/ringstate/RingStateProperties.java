package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ALL;
import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static io.gramme.cluster.ringstate.Nodes.EVE;
import static io.gramme.cluster.ringstate.Nodes.address;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Random changes that nodes merge in any order. */
@CoreRule
class RingStateProperties {

  private static final RingState FOUNDED = founded(ANN, BOB, CAT);

  @Property(tries = 300)
  void mergeIsCommutativeAndIdempotent(@ForAll long seed) {
    Random random = new Random(seed);
    List<RingDelta> delta = new ArrayList<>();
    RingState author = FOUNDED;
    for (int i = 0; i < 12; i++) {
      RingDelta next = randomChange(author, random);
      delta.add(next);
      if (random.nextInt(3) > 0) author = author.merge(next);
    }
    RingDigest one = merged(delta, random);
    RingDigest other = merged(delta, random);
    assertThat(other).isEqualTo(one);
  }

  /** Merges twice, because the first merge ignores progress that arrives before its version. */
  private static RingDigest merged(List<RingDelta> delta, Random random) {
    RingState state = FOUNDED;
    for (int pass = 0; pass < 3; pass++) {
      List<RingDelta> shuffled = new ArrayList<>(delta);
      if (random.nextBoolean()) shuffled.addAll(delta);
      Collections.shuffle(shuffled, random);
      for (RingDelta each : shuffled) state = state.merge(each);
    }
    return state.digest();
  }

  @Property(tries = 300)
  void mergeIsIdempotentAndNeverRemovesData(@ForAll long seed) {
    Random random = new Random(seed);
    RingState state = FOUNDED;
    for (int i = 0; i < 10; i++) {
      RingDelta delta = randomChange(state, random);
      RingState once = state.merge(delta);
      assertThat(once.merge(delta)).isEqualTo(once);
      assertThat(once.merge(state.everything())).isEqualTo(once);
      assertThat(state.digest().hasLaterVersionThan(once.digest())).isFalse();
      state = once;
    }
  }

  @Property(tries = 200)
  void sameConcurrentVersionWinsEverywhere(@ForAll long seed) {
    Random random = new Random(seed);
    RingDelta here = committed(FOUNDED, ANN, random);
    RingDelta there = committed(FOUNDED, CAT, random);
    RingState ann = FOUNDED.merge(here).merge(there);
    RingState cat = FOUNDED.merge(there).merge(here);
    assertThat(ann.digest().version()).isEqualTo(cat.digest().version());
    RingVersion winner = ann.ring().orElseThrow().version();
    List<RingVersion> losers = new ArrayList<>(ann.superseded());
    losers.addAll(cat.superseded());
    if (!here.versions().equals(there.versions())) {
      assertThat(losers).hasSize(1).doesNotContain(winner);
    }
  }

  @Property(tries = 100)
  void ignoresProgressAndStagedChangesOfOtherVersions(@ForAll long seed) {
    Random random = new Random(seed);
    RingDelta lost = committed(FOUNDED, ANN, random);
    RingState before = FOUNDED.merge(lost);
    RingDelta progress =
        RingDelta.about(FOUNDED.root())
            .with(
                RingProgress.none(before.digest().version())
                    .with(0, BOB, TransferProgress.COMPLETE))
            .with(before.staged().with(new Change.Leave(BOB), 7, ANN));
    RingState later = before.merge(committed(before, CAT, random));
    assertThat(later.merge(progress)).isEqualTo(later);
    assertThat(later.ring().orElseThrow().progress().isEmpty()).isTrue();
    assertThat(later.staged().changes()).isEmpty();
  }

  @Property(tries = 50)
  void statesOfDifferentRingsNeverMix(@ForAll long seed) {
    RingState other = founded(DAN, EVE);
    other = other.merge(committed(other, DAN, new Random(seed)));
    assertThat(FOUNDED.merge(other.everything())).isEqualTo(FOUNDED);
    assertThat(other.deltaFor(FOUNDED.digest())).isEqualTo(RingDelta.about(other.root()));
    assertThat(new GossipMessage(other.digest(), other.everything(), 0).reply(FOUNDED)).isEmpty();
  }

  @Property(tries = 100)
  void readsBackEncodedState(@ForAll long seed) {
    Random random = new Random(seed);
    RingState state = FOUNDED;
    for (int i = 0; i < 6; i++) state = state.merge(randomChange(state, random));
    RingDelta decoded = EncodedRingDelta.of(state.everything()).decoded();
    assertThat(FOUNDED.merge(decoded).digest()).isEqualTo(state.digest());
    assertThat(RingState.BLANK.merge(EncodedRingDelta.of(state.history()).decoded()))
        .isEqualTo(state);
    RingDelta chartered = RingSnapshot.of(RingSnapshot.of(state).toBytes()).delta();
    assertThat(RingState.BLANK.merge(chartered).ring()).isEqualTo(state.ring());
  }

  /** A random commit, transfer progress, address, features of a node, staged change or clear. */
  static RingDelta randomChange(RingState state, Random random) {
    NodeId author = ALL.get(random.nextInt(3));
    RingDelta delta = RingDelta.about(state.root());
    Ring ring = state.ring().orElseThrow();
    switch (random.nextInt(7)) {
      case 0:
        return committed(state, author, random);
      case 1, 2:
        TransferProgress reached = TransferProgress.values()[random.nextInt(2)];
        return delta.with(
            RingProgress.none(ring.id()).with(random.nextInt(ring.partitions()), author, reached));
      case 3:
        return delta.with(AddressBook.EMPTY.with(author, address(author, random.nextInt(9))));
      case 4:
        NodeId joiner = ALL.get(3 + random.nextInt(2));
        return delta
            .with(
                state.staged().with(new Change.Join(Member.of(joiner)), random.nextInt(50), author))
            .with(AddressBook.EMPTY.with(joiner, address(joiner, random.nextInt(9))));
      case 5:
        MemberSupport.Entry entry =
            new MemberSupport.Entry(random.nextInt(3), Set.of("feature" + random.nextInt(3)));
        return delta.with(new MemberSupport(new TreeMap<>(Map.of(author, entry))));
      default:
        return random.nextBoolean()
            ? delta.with(state.staged().withdrawn(random.nextInt(50), author))
            : delta.with(
                state.staged().with(new Change.Capacity(BOB, 200), random.nextInt(50), author));
    }
  }

  /** The members ann, bob and cat with random capacities, and sometimes dan or eve. */
  static RingDelta committed(RingState state, NodeId author, Random random) {
    List<Member> members = new ArrayList<>();
    for (NodeId id : List.of(ANN, BOB, CAT)) {
      members.add(Member.of(id).withCapacity(100 + random.nextInt(3)));
    }
    if (random.nextBoolean()) members.add(Member.of(ALL.get(3 + random.nextInt(2))));
    Ring ring = state.ring().orElseThrow();
    RingVersion next = ring.version().next(author, random.nextInt(99), members, ring.progress());
    return RingDelta.about(state.root()).with(next);
  }
}
