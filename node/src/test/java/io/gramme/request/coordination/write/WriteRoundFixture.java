package io.gramme.request.coordination.write;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteEffect.Replicate;
import io.gramme.request.coordination.write.WriteEffect.Reply;
import io.gramme.request.coordination.write.WriteEffect.StartTimeout;
import io.gramme.request.coordination.write.WriteEffect.StoreLocalHint;
import java.util.List;
import java.util.Set;

/** A {@link WriteRound} for the key {@code CART}, and the events that drive it. */
abstract class WriteRoundFixture {

  static final Key CART = Key.of("carts", "ann");
  static final NodeId ANN = new NodeId("ann");
  static final NodeId BOB = new NodeId("bob");
  static final NodeId CAT = new NodeId("cat");
  static final NodeId DAN = new NodeId("dan");
  static final NodeId EVE = new NodeId("eve");
  static final List<NodeId> PRIMARIES = List.of(ANN, BOB, CAT);
  static final RecordRules RULES = new RecordRules(20, 5, 1_000);
  static final ReplicationPolicy POLICY = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  static final Value MILK = Value.text("milk");
  static final Siblings MADE =
      Siblings.of(new Version(new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, MILK));
  static final StartTimeout WAIT = new StartTimeout();
  static final Reply WRITTEN = written(ANN);

  Step<WriteRound, WriteEffect> step;

  void created(Set<NodeId> reachable) {
    step = step.next().onVersionCreated(MADE, Reach.of(reachable));
  }

  void queued(Set<NodeId> reachable) {
    step = step.next().onVersionQueued(MADE, Reach.of(reachable));
  }

  void versionRefused(Reason why) {
    step = step.next().onVersionRefused(why);
  }

  void stored(NodeId from) {
    step = step.next().onStored(from);
  }

  void refusedBy(NodeId from, Reason why) {
    step = step.next().onRefused(from, why);
  }

  void lost(NodeId node) {
    step = step.next().onLost(node);
  }

  void timeoutEnds() {
    step = step.next().onTimeout();
  }

  void deadline() {
    step = step.next().onDeadline();
  }

  static Replicate replicate(NodeId to) {
    return new Replicate(to, MADE, Durability.OS);
  }

  static StoreLocalHint storeLocalHint(NodeId primary) {
    return new StoreLocalHint(primary, MADE, Durability.OS);
  }

  static Reply written(NodeId coordinator) {
    return new Reply(new WriteOutcome.Written(MADE, new Context(MADE.seen(), coordinator.value())));
  }

  static Reply refused(Refusal why) {
    return new Reply(new WriteOutcome.Refused(why));
  }

  /** A write of {@code MILK} to the {@code PRIMARIES}. */
  static WritePlan plan(List<NodeId> fallbacks, Durability durability, int synced, Need... needs) {
    return new WritePlan(
        CART,
        7,
        PRIMARIES,
        fallbacks,
        VersionVector.EMPTY,
        MILK,
        List.of(needs),
        POLICY,
        durability,
        synced);
  }
}
