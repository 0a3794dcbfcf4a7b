package io.gramme.platform.wire;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.core.patch.Patch;
import io.gramme.core.patch.PatchKind;
import io.gramme.request.consensus.Check;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.consensus.ConsensusPlan;
import io.gramme.request.consensus.ConsensusProtocol;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.consensus.ConsensusProtocol.Confirm;
import io.gramme.request.consensus.ConsensusProtocol.Confirmed;
import io.gramme.request.consensus.ConsensusProtocol.Decided;
import io.gramme.request.consensus.ConsensusProtocol.Forward;
import io.gramme.request.consensus.ConsensusProtocol.Withdrawn;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.consensus.Majorities;
import io.gramme.request.coordination.running.CoordinationProtocol;
import java.util.List;
import java.util.Optional;

/** An example of each form of the messages between the coordinators of consensus rounds. */
final class ConsensusMessages {

  private static final Address ANN = new Address(new NodeId("ann"), -7);
  private static final Value HOLDER = Value.text("h1");

  private static final Patch.Renewal RENEWAL = new Patch.Renewal(new Lifetime(1_800));
  private static final Patch INCREMENT = new Patch.Increment(-3, new Lifetime(60));

  private static final WriteIdentity IDENTITY = WriteIdentity.first(new HybridTime(3), -1);

  private ConsensusMessages() {}

  static List<WireMessage> all() {
    Condition condition = Condition.revisionIn(List.of(4711L, 3L));
    Siblings chosen = Siblings.of(Ballots.proposal(9, 5, new HybridTime(7), HOLDER));
    return List.of(
        forward(new KeyOperation.Read()),
        forward(new KeyOperation.Write(condition, HOLDER.expiring(new Expiry.After(30)))),
        forward(new KeyOperation.Write(Condition.unmodifiedSince(-1), new Tombstone())),
        forward(conditional()),
        new Decided(ANN, 9, new Decision.Chosen(Siblings.of(proposal())), false),
        new Confirm(ANN, 1),
        new Confirmed(ANN, 2),
        new Withdrawn(ANN, 3),
        new Decided(ANN, 4, new Decision.Chosen(chosen), false),
        new Decided(ANN, 5, new Decision.NothingToDelete(), false),
        new Decided(ANN, 6, Decision.Refused.UNKNOWN, false),
        forward(change(RENEWAL, condition)),
        forward(change(new Patch.Merge(Blob.utf8("{}"), RENEWAL, 4_096), Condition.NONE)),
        forward(change(INCREMENT, Condition.NONE)),
        new Decided(ANN, 7, changed(Optional.empty()), false),
        new Decided(ANN, 8, changed(Optional.of(HOLDER)), false),
        new ConsensusProtocol.GiveWay(ANN.node(), Key.of("carts", "ann")),
        new CoordinationProtocol.Stopping(ANN.node()));
  }

  /** The second proposal of a conditional write. */
  static Version proposal() {
    Version base = new Version(new Dot(1, 1), new HybridTime(5), VersionVector.EMPTY, HOLDER);
    Version first = Proposals.after(Siblings.of(base), HOLDER, turn(8), List.of());
    return Proposals.after(Siblings.of(first), HOLDER, turn(9), List.of(first));
  }

  private static Proposals.Turn turn(long ballot) {
    return new Proposals.Turn(ballot, new HybridTime(6), new HybridTime(7), IDENTITY, 20);
  }

  private static KeyOperation conditional() {
    List<Tag> tags = List.of(new Tag("4f2a"));
    VersionVector seen = Siblings.of(proposal()).context();
    List<Check> checks =
        List.of(
            new Check.HasValue(),
            new Check.HasNoValue(),
            new Check.TagIn(tags),
            new Check.TagNotIn(tags),
            new Check.UnmodifiedSince(999),
            new Check.Unchanged(seen),
            new Check.Covered(seen));
    return new KeyOperation.Conditional(
        new ConditionalWrite(checks, HOLDER, true),
        IDENTITY,
        Reconciliation.KEEP_SIBLINGS,
        new Majorities(5, 4, 3));
  }

  private static KeyOperation change(Patch patch, Condition condition) {
    return new KeyOperation.Change(PatchKind.NAME, PatchKind.encode(patch, true), condition, false);
  }

  private static Decision changed(Optional<Value> value) {
    Blob reply =
        new PatchKind().apply(PatchKind.encode(INCREMENT, true), value, ChangeTime.at(9)).reply();
    return new Decision.Changed(reply, 5, new HybridTime(7));
  }

  private static Forward forward(KeyOperation operation) {
    return new Forward(ANN, new ConsensusPlan(Key.of("locks", "report"), 63, 3, operation), 9_000);
  }
}
