package io.gramme.request.consensus;

import static io.gramme.request.consensus.RoundFixture.A;
import static io.gramme.request.consensus.RoundFixture.B;
import static io.gramme.request.consensus.RoundFixture.C;
import static io.gramme.request.consensus.RoundFixture.D;
import static io.gramme.request.consensus.RoundFixture.EGGS;
import static io.gramme.request.consensus.RoundFixture.LIMITS;
import static io.gramme.request.consensus.RoundFixture.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Version;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** One write of milk under any responses, in any order and at any time. */
class ConsensusRoundProperties {

  @Property(tries = 500)
  void repliesOnceAndSendsNothingAfterwards(@ForAll long seed) {
    RoundFixture round = new History(seed).play().round;
    assertThat(round.all(ConsensusEffect.Reply.class)).hasSize(1);
    assertThat(round.last()).isInstanceOf(ConsensusEffect.Reply.class);
    assertThat(round.all(ConsensusEffect.Prepare.class).size())
        .isLessThanOrEqualTo(LIMITS.attempts());
  }

  @Property(tries = 500)
  void isUnknownOnlyAfterProposalAndRefusesOnlyWithout(@ForAll long seed) {
    RoundFixture round = new History(seed).play().round;
    boolean hasProposed = round.proposals().stream().anyMatch(it -> it.payload().equals(MILK));
    if (round.decision().orElseThrow() instanceof Decision.Refused refused
        && !(refused.why() instanceof Refusal.ConditionFailed)) {
      assertThat(refused.why().mayBeApplied()).isEqualTo(hasProposed);
      assertThat(refused.why().isTransient()).isEqualTo(!hasProposed);
    }
  }

  @Property(tries = 500)
  void proposesAndSucceedsOnlyAfterMajorityInTime(@ForAll long seed) {
    assertThat(new History(seed).play().hasActedWithoutMajority).isFalse();
  }

  @Property(tries = 500)
  void proposesOnceInEachBallotAndItsValueOnlyWhenConfirmed(@ForAll long seed) {
    History history = new History(seed).play();
    List<Version> proposals = history.round.proposals();
    assertThat(proposals.stream().map(Ballots::ballotOf)).doesNotHaveDuplicates();
    if (!history.isConfirmed) assertThat(proposals).noneMatch(it -> it.payload().equals(MILK));
  }

  private static final class History {

    private static final List<NodeId> NODES = List.of(A, B, C, D);

    private final Random random;
    private final RoundFixture round;
    private final Set<NodeId> granted = new HashSet<>();
    private long phaseNanos;
    private long ballot = 10;
    private boolean isConfirmed;
    private boolean hasActedWithoutMajority;

    History(long seed) {
      random = new Random(seed);
      isConfirmed = random.nextInt(4) > 0;
      Condition condition = random.nextBoolean() ? Condition.NONE : Condition.HAS_NO_VALUE;
      round = new RoundFixture(new KeyOperation.Write(condition, MILK), isConfirmed);
    }

    History play() {
      for (int i = 0; i < 80; i++) step();
      round.after(LIMITS.request()).timeout();
      return this;
    }

    private void step() {
      int before = round.effects.size();
      int choice = random.nextInt(40);
      if (round.round instanceof ConsensusRound.Idle) round.attempt(ballot += 10);
      else if (choice == 0) round.timeout();
      else if (choice == 1) round.after(Duration.ofMillis(random.nextInt(4_000)));
      else if (choice == 2) confirm();
      else respond(NODES.get(random.nextInt(NODES.size())), choice < 7 ? 1 : 0);
      round.effects.subList(before, round.effects.size()).forEach(this::check);
    }

    private void confirm() {
      isConfirmed = true;
      round.confirm();
    }

    private void respond(NodeId from, int phasesAgo) {
      int phase = round.phase - phasesAgo;
      Vote vote = phase % 2 == 0 ? RoundFixture.ACCEPTED : promise();
      if (random.nextInt(4) == 0)
        vote = random.nextInt(4) > 0 ? Vote.Denied.OUTBID : Vote.Denied.NOT_ENROLLED;
      boolean isInTime = round.now().nanos() - phaseNanos < LIMITS.phase().toNanos();
      if (phasesAgo == 0 && isInTime && from != D && !(vote instanceof Vote.Denied))
        granted.add(from);
      round.vote(phase, vote, from);
    }

    /** The request's own ballots are multiples of ten. */
    private Vote promise() {
      List<Version> own = round.proposals();
      Version other = RoundFixture.version(ballot - 5, random.nextBoolean() ? 3 : ballot - 5, EGGS);
      return switch (random.nextInt(4)) {
        case 0 -> RoundFixture.voted(other);
        case 1 -> RoundFixture.copied(own.isEmpty() ? other : own.get(0));
        default -> RoundFixture.ABSENT;
      };
    }

    private void check(ConsensusEffect effect) {
      boolean isAccept = effect instanceof ConsensusEffect.Accept;
      boolean isResult =
          effect instanceof ConsensusEffect.Reply reply
              && !(reply.decision() instanceof Decision.Refused it && it.why().cause().isPresent());
      if (isAccept || isResult) hasActedWithoutMajority |= granted.size() < 2;
      if (isAccept || effect instanceof ConsensusEffect.Prepare) {
        granted.clear();
        phaseNanos = round.now().nanos();
      }
    }
  }
}
