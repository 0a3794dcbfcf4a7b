package io.gramme.request.coordination.read;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.read.ReadEffect.Reply;
import java.util.List;
import java.util.Set;

/** A {@link ReadRound} of three replicas, and the responses to it. */
public abstract class ReadRoundFixture {

  public static final Key CART = Key.of("carts", "ann");
  public static final NodeId ANN = new NodeId("ann");
  public static final NodeId BOB = new NodeId("bob");
  public static final NodeId CAT = new NodeId("cat");
  public static final List<NodeId> REPLICAS = List.of(ANN, BOB, CAT);
  public static final Siblings NOTHING = Siblings.NONE;
  static final Version FIRST = version(1, 10, VersionVector.EMPTY, "milk");
  public static final Siblings OLD = Siblings.of(FIRST);
  public static final Siblings NEW = Siblings.of(version(2, 20, OLD.seen(), "milk and bread"));
  static final Siblings OTHER =
      Siblings.of(version(3, 30, VersionVector.EMPTY, "a concurrent egg"));

  Step<ReadRound, ReadEffect> step = begin(plan(2, Reconciliation.KEEP_SIBLINGS, true, false));

  void answer(NodeId from, Siblings siblings) {
    step = step.next().onAnswer(from, siblings, true);
  }

  void fail(NodeId from) {
    step = step.next().onFailure(from);
  }

  void deadline() {
    step = step.next().onDeadline();
  }

  static Step<ReadRound, ReadEffect> begin(ReadPlan plan) {
    return ReadRound.begin(plan, Set.copyOf(REPLICAS));
  }

  static ReadPlan plan(
      int required, Reconciliation reconciliation, boolean notfoundOk, boolean basicQuorum) {
    return new ReadPlan(
        CART,
        7,
        REPLICAS,
        List.of(),
        List.of(new Need(Requirement.R, required)),
        new ReplicationPolicy(3, reconciliation),
        notfoundOk,
        basicQuorum);
  }

  static Reply found(Siblings siblings, NodeId fastest) {
    return new Reply(
        new ReadOutcome.Found(siblings, new Context(siblings.seen(), fastest.value())));
  }

  static Reply unsatisfied(Requirement requirement, int got, int required) {
    return new Reply(new ReadOutcome.Refused(new Refusal.Unsatisfied(requirement, got, required)));
  }

  static Version version(long actor, long millis, VersionVector past, String text) {
    return new Version(new Dot(actor, 1), HybridTime.ofMillis(millis), past, Value.text(text));
  }
}
