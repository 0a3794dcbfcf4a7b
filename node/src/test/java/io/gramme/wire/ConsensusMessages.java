package io.gramme.wire;

import io.gramme.causality.Ballots;
import io.gramme.causality.HybridTime;
import io.gramme.causality.Siblings;
import io.gramme.consensus.Condition;
import io.gramme.consensus.ConsensusPlan;
import io.gramme.consensus.ConsensusProtocol.Address;
import io.gramme.consensus.ConsensusProtocol.Confirm;
import io.gramme.consensus.ConsensusProtocol.Confirmed;
import io.gramme.consensus.ConsensusProtocol.Decided;
import io.gramme.consensus.ConsensusProtocol.Forward;
import io.gramme.consensus.ConsensusProtocol.Withdrawn;
import io.gramme.consensus.Decision;
import io.gramme.consensus.KeyOperation;
import io.gramme.model.Expiry;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.model.Tombstone;
import io.gramme.model.Value;
import java.util.List;

/** An example of each form of the messages between the coordinators of consistent keys. */
final class ConsensusMessages {

  private static final Address ANN = new Address(new NodeId("ann"), -7);
  private static final Value HOLDER = Value.text("h1");

  private ConsensusMessages() {}

  static List<WireMessage> all() {
    Condition condition = Condition.revisionIn(List.of(4711L, 3L));
    Siblings chosen = Siblings.of(Ballots.proposal(9, 5, new HybridTime(7), HOLDER));
    return List.of(
        forward(new KeyOperation.Read()),
        forward(new KeyOperation.Write(condition, HOLDER.expiring(new Expiry.After(30)))),
        forward(new KeyOperation.Write(Condition.unmodifiedSince(-1), new Tombstone())),
        new Confirm(ANN, 1),
        new Confirmed(ANN, 2),
        new Withdrawn(ANN, 3),
        new Decided(ANN, 4, new Decision.Chosen(chosen)),
        new Decided(ANN, 5, new Decision.NothingToDelete()),
        new Decided(ANN, 6, Decision.UNKNOWN));
  }

  private static Forward forward(KeyOperation operation) {
    return new Forward(ANN, new ConsensusPlan(Key.of("locks", "report"), 63, 3, operation), 9_000);
  }
}
