package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingProtocol.ProposeVersion;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class ArbiterTest {
  private static final long DEADLINE = 1_000;

  private final RingState state = Nodes.founded(BOB, CAT, DAN);
  private final Arbiter bob = new Arbiter(BOB);

  @Test
  void isTheLowestMemberThatAnswers() {
    assertThat(Arbiter.of(state, Set.of(ANN, BOB, CAT, DAN))).contains(bob);
    assertThat(Arbiter.of(state, Set.of(ANN, CAT, DAN))).contains(new Arbiter(CAT));
  }

  @Test
  void acceptsOneSuccessorAndItsLateCopy() {
    ProposeVersion first = proposal(descriptor(CAT, 1));
    assertThat(bob.objection(state, first, DEADLINE)).isEmpty();
    RingState after = state.merge(first.page().decoded());
    assertThat(bob.objection(after, first, DEADLINE + 1)).isEmpty();
    assertThat(bob.objection(after, proposal(descriptor(DAN, 1)), 0).orElseThrow())
        .contains("outdated");
  }

  @Test
  void rejectsLateProposal() {
    assertThat(bob.objection(state, proposal(descriptor(CAT, 1)), DEADLINE + 1).orElseThrow())
        .contains("too late");
  }

  @Test
  void rejectsProposalOfAnOlderStart() {
    assertThat(bob.objection(state, proposal(descriptor(CAT, 0)), 0).orElseThrow())
        .contains("has not accepted");
  }

  private ProposeVersion proposal(NodeDescriptor from) {
    Ring ring = state.ring().orElseThrow();
    RingVersion next = ring.version().next(from.id(), 1, List.of(from.member()), ring.progress());
    return new ProposeVersion(
        from,
        EncodedRingDelta.of(RingDelta.about(state.root()).with(next)),
        DEADLINE,
        TestInbox.<RingProtocol.VersionDecided>create().getRef());
  }
}
