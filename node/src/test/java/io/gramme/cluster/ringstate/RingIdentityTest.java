package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Collections2;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RingIdentityTest {

  private static final RingState RELEASED = founded(ANN, BOB, CAT);
  private static final RingRules RULES = new RingRules(descriptor(ANN, 1));

  @Test
  void nodesThatCreateOneRingAtOnceAgree() {
    RingState atAnn = created(descriptor(ANN, 1), descriptor(BOB, 1));
    assertThat(atAnn.id()).isPresent();
    assertThat(created(descriptor(BOB, 1), descriptor(ANN, 1))).isEqualTo(atAnn);
  }

  @Test
  void ringsWithEqualNamesAndAddressesHaveDifferentRoots() {
    var withOtherDisk = new NodeDescriptor(ANN, 100, "", "ann:8098", "other", 1);
    assertThat(created(descriptor(ANN, 1)).root())
        .isNotIn(created(withOtherDisk).root(), created(descriptor(ANN, 2)).root());
  }

  @Test
  void proposesOnlyWhenAllMembersAreUpgradedAndNoneHasIdentity() {
    ProbeAnswer bob = answer(BOB, RELEASED, "0.6.0");
    ProbeAnswer cat = answer(CAT, RELEASED, "0.6.0");
    assertThat(RELEASED.id()).isEmpty();
    assertThat(proposal(RELEASED, bob)).isEmpty();
    assertThat(proposal(RELEASED, bob, answer(DAN, RELEASED, "0.6.0"))).isEmpty();
    assertThat(proposal(RELEASED, bob, answer(CAT, RELEASED, "0.4.0"))).isEmpty();
    assertThat(proposal(RELEASED, bob, answer(CAT, gained("x"), "0.6.0"))).isEmpty();

    RingState gained = RELEASED.merge(proposal(RELEASED, bob, cat).orElseThrow());
    assertThat(gained.id())
        .isPresent()
        .isEqualTo(gained("disk-of-cat", "disk-of-bob", "disk-of-ann").id());
    assertThat(proposal(gained, bob, cat)).isEmpty();
  }

  @Test
  void restoredRingExcludesItsOriginalInBothDirections() {
    for (RingState original : List.of(RELEASED, gained("x"), created(descriptor(ANN, 1)))) {
      RingState restored = restored(original, 1);
      assertThat(restored.merge(original.everything())).isSameAs(restored);
      assertThat(original.merge(restored.everything())).isSameAs(original);
      assertThat(restored.ring()).isEqualTo(original.ring());
      assertThat(original.identity().remedyBeside(restored.identity())).contains("gramme.seeds");
    }
  }

  @Test
  void membersThatAreRestoredApartTakeTheIdOfTheFirst() {
    RingState first = restored(RELEASED, 1);
    RingState later = restored(gained("x"), 2);
    assertThat(later.merge(first.everything()).id()).isEqualTo(first.id());
    assertThat(first.merge(later.everything()).id()).isEqualTo(first.id());
  }

  @Test
  void restoredRingExcludesFurtherRestoresOnceAllMembersHaveMet() {
    RingState open = restored(RELEASED, 2);
    ProbeAnswer bob = answer(BOB, open, "0.6.0");
    assertThat(proposal(open, bob)).isEmpty();
    assertThat(proposal(open, bob, answer(CAT, restored(RELEASED, 3), "0.6.0"))).isEmpty();

    RingState closed = open.merge(proposal(open, bob, answer(CAT, open, "0.6.0")).orElseThrow());

    assertThat(closed.id()).isEqualTo(open.id());
    assertThat(open.merge(closed.everything()).identity()).isEqualTo(closed.identity());
    assertThat(closed.merge(open.everything()).identity().isOpen()).isFalse();
    for (int second : new int[] {1, 3})
      assertThat(closed.identity().excludes(restored(RELEASED, second).identity())).isTrue();
  }

  /** The original can still run at the address of the backup. */
  @Test
  void acceptsRestoredMemberWithoutAskingItsAddressInTheBackup() {
    var moved = new NodeDescriptor(BOB, 100, "", "trial:8098", "other", 2);
    assertThat(RULES.checkIdentity(restored(RELEASED, 1), moved))
        .isInstanceOf(AddressBook.Accepted.class);
  }

  private static RingState restored(RingState original, int second) {
    return RingState.BLANK.merge(original.afterRestore(Instant.ofEpochSecond(second), -second));
  }

  /** Each proposal has seen one other disk, and one member has made none. */
  @ParameterizedTest
  @ValueSource(ints = {3, 5, 200})
  void concurrentProposalsEndInOneIdentityInAnyOrder(int members) {
    List<RingState> states = new ArrayList<>(List.of(RELEASED));
    for (int wiped = 0; wiped < 3; wiped++) {
      String[] disks = IntStream.range(0, members).mapToObj(i -> "d" + i).toArray(String[]::new);
      disks[wiped] = "new" + wiped;
      states.add(gained(disks));
    }
    Set<String> ids = new HashSet<>();
    for (List<RingState> order : Collections2.permutations(states))
      ids.add(
          order.stream()
              .reduce(RingIdentityTest::afterGossip)
              .flatMap(RingState::id)
              .orElseThrow());
    assertThat(ids).hasSize(1);
  }

  @Test
  void mergesNothingOfRingWithOtherFounders() {
    RingState ours = gained("a", "b");
    RingState theirs =
        gained("c", "d").merge(RULES.withAddress(RELEASED, descriptor(BOB, 9)).delta());
    byte[] snapshot = RingSnapshot.of(theirs).toBytes();

    assertThat(GossipMessage.opening(theirs).isSameRing(ours)).isFalse();
    assertThat(ours.merge(theirs.everything())).isEqualTo(ours);
    assertThat(RULES.meet(ours, descriptor(BOB, 9), snapshot)).isInstanceOf(RingRules.Refuse.class);
    assertThat(RULES.adopt(ours, snapshot)).isInstanceOf(RingRules.Refuse.class);
  }

  @Test
  void keepsFoundersInJournalAndBesideReleasedSnapshot() {
    RingState state = gained("a", "b");
    assertThat(RingState.BLANK.merge(EncodedRingDelta.of(state.history()).decoded()))
        .isEqualTo(state);
    assertThat(RingSnapshot.of(state).document().charter())
        .isEqualTo(RingSnapshot.of(RELEASED).document().charter());
  }

  private static RingState afterGossip(RingState receiver, RingState sender) {
    GossipMessage message = GossipMessage.opening(sender);
    assertThat(message.isSameRing(receiver)).isTrue();
    return receiver.merge(message.delta());
  }

  private static RingState created(NodeDescriptor... nodes) {
    var decision = new RingRules(nodes[0]).create(RingState.BLANK, List.of(nodes), 8, 2);
    return RingState.BLANK.merge(((RingRules.Accept) decision).delta());
  }

  private static RingState gained(String... disks) {
    return RELEASED.merge(RingDelta.about(RELEASED.identity().foundedBy(List.of(disks))));
  }

  private static Optional<RingDelta> proposal(RingState state, ProbeAnswer... answers) {
    var ring = RULES.endpoints(state, PeerAcceptance.NONE.with(BOB, ""), AddressBook.EMPTY);
    return new IdentityProposal(RULES.self(), ring, IdentityProposal.MIN_TURNS)
        .after(List.of(answers));
  }

  private static ProbeAnswer answer(NodeId id, RingState state, String version) {
    return new ProbeAnswer(
        id,
        1,
        "",
        "",
        0,
        "",
        "disk-of-" + id,
        1,
        state.identity(),
        FormatVersions.OURS,
        version,
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }
}
