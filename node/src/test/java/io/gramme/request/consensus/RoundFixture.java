package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.ConsensusRound.Attempt;
import io.gramme.request.consensus.ConsensusRound.Now;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Drives one round by hand, and collects its effects. */
final class RoundFixture {

  static final NodeId A = new NodeId("a");
  static final NodeId B = new NodeId("b");
  static final NodeId C = new NodeId("c");
  static final NodeId D = new NodeId("d");
  static final ConsensusLimits LIMITS = ConsensusLimits.DEFAULT;
  static final long WRITER = 77;
  static final long WALL_MILLIS = 1_000_000;
  static final Value MILK = Value.text("milk");
  static final Value EGGS = Value.text("eggs");
  static final Vote ABSENT = new Vote.Promised(Siblings.NONE, true, 0);
  static final Vote ACCEPTED = new Vote.Accepted();

  final List<ConsensusEffect> effects = new ArrayList<>();
  ReplicaSet replicas = ReplicaSet.unfenced(List.of(A, B, C));
  Reach reach = Reach.of(Set.of(A, B, C, D));
  ConsensusRound round;

  ChangeBatch batch = ChangeBatch.NONE;

  /** The number of the last phase. */
  int phase;

  private final KeyOperation operation;
  private long nanos;

  RoundFixture(KeyOperation operation, boolean isConfirmed) {
    this.operation = operation;
    round = ConsensusRound.begin(LIMITS, LIMITS.request().toNanos(), isConfirmed);
  }

  static RoundFixture read() {
    return new RoundFixture(new KeyOperation.Read(), true);
  }

  static RoundFixture write(Condition condition, Payload payload) {
    return new RoundFixture(new KeyOperation.Write(condition, payload), true);
  }

  static Version version(long ballot, long revision, Payload payload) {
    return Ballots.proposal(ballot, revision, HybridTime.ofMillis(revision), payload);
  }

  static Vote voted(Version version) {
    return new Vote.Promised(Siblings.of(version), true, 0);
  }

  static Vote copied(Version version) {
    return new Vote.Promised(Siblings.of(version), false, 0);
  }

  RoundFixture attempt(long ballot) {
    var time = HybridTime.ofMillis(WALL_MILLIS);
    return apply(
        round.onAttempt(
            new Attempt(replicas, reach, ballot, WRITER, operation, time, batch, CheckTerms.NONE),
            now()));
  }

  /** Passes the same response of each node to the last phase. */
  RoundFixture vote(Vote vote, NodeId... from) {
    int number = phase;
    for (NodeId node : from) vote(number, vote, node);
    return this;
  }

  RoundFixture vote(int number, Vote vote, NodeId from) {
    return apply(round.onVote(number, from, vote, now()));
  }

  RoundFixture timeout() {
    return apply(round.onTimeout(now()));
  }

  RoundFixture confirm() {
    return apply(round.onConfirmed(now()));
  }

  RoundFixture after(Duration time) {
    nanos += time.toNanos();
    return this;
  }

  Optional<Decision> decision() {
    return all(ConsensusEffect.Reply.class).stream().map(it -> it.decision()).findFirst();
  }

  List<Version> proposals() {
    return all(ConsensusEffect.Accept.class).stream().map(it -> it.proposal()).toList();
  }

  ConsensusEffect last() {
    return effects.get(effects.size() - 1);
  }

  <T> List<T> all(Class<T> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  Now now() {
    return new Now(nanos, WALL_MILLIS);
  }

  private RoundFixture apply(Step<ConsensusRound, ConsensusEffect> step) {
    round = step.next();
    for (ConsensusEffect effect : step.effects()) {
      effects.add(effect);
      if (effect instanceof ConsensusEffect.Prepare it) phase = it.phase();
      if (effect instanceof ConsensusEffect.Accept it) phase = it.phase();
    }
    return this;
  }
}
