package io.gramme.request.coordination.write;

import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.ExplanationText;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOutcome;

/**
 * The actions that a {@link WriteRound} requests. They are values, so that tests can compare them.
 */
public sealed interface WriteEffect {

  /** Calls the shell's method for this effect. */
  void performOn(Shell shell);

  /**
   * Records the effect for a client that requests an explanation. The texts are public.
   *
   * @param self this node
   */
  void explain(Trace trace, NodeId self);

  /** Use another identity for the copies that follow. */
  record ChangeIdentity(WriteIdentity identity) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.changeIdentity(identity);
    }

    /** The events before and after it state the reason and the result. */
    @Override
    public void explain(Trace trace, NodeId self) {}
  }

  /** Ask a primary for any response about the key. */
  record Probe(NodeId to) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.probe(to);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", to, "whether it responds, because an increment is sent only once");
    }
  }

  /** Forward the write to another coordinator. */
  record Forward(NodeId to) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.forward(to);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("forwarded", to, "the coordinator; this explanation omits its requests");
    }
  }

  /** Create the version in this node's replica. */
  record CreateVersion(Durability durability) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.createVersion(durability);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", self, "to create the version" + ExplanationText.durability(durability));
    }
  }

  /** Create the version as a hint of this node, for an unreachable primary. */
  record CreateHintedVersion(NodeId primary, Durability durability) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.createHintedVersion(primary, durability);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", self, "to create the version as a hint for " + primary);
    }
  }

  /** Send the version to a primary. */
  record Replicate(NodeId to, Siblings siblings, Durability durability) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.replicate(to, siblings, durability);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note(
          "asked",
          to,
          "to store "
              + ExplanationText.versions(siblings)
              + ExplanationText.durability(durability));
    }
  }

  /** Send the version to a primary that may be down, because the write would otherwise fail. */
  record ReplicateToSuspected(NodeId to, Siblings siblings, Durability durability)
      implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.replicateToSuspected(to, siblings, durability);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note(
          "asked", to, "a suspected primary, to store the version, because no other node is left");
    }
  }

  /** Send the version to a learner. It is neither counted nor awaited. */
  record SendToLearner(NodeId learner, Siblings siblings, Durability durability)
      implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.sendToLearner(learner, siblings, durability);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("sent", learner, "a learner, which does not count toward the quorum");
    }
  }

  /** Send a hint for a primary to a fallback. */
  record SendHint(NodeId fallback, NodeId primary, Siblings siblings, Durability durability)
      implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.sendHint(fallback, primary, siblings, durability);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("asked", fallback, "a fallback, to store a hint for " + primary);
    }
  }

  /** Store a hint for a primary on this node. It does not count toward the quorum. */
  record StoreLocalHint(NodeId primary, Siblings siblings, Durability durability)
      implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.storeLocalHint(primary, siblings, durability);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note(
          "asked",
          self,
          "to store a hint for " + primary + ", which does not count toward the quorum");
    }
  }

  /** Record that a primary missed a write, so that its partition is compared. */
  record RequireRepair(NodeId primary) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.requireRepair(primary);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("repair_required", primary, "a range repair of its partition is recorded");
    }
  }

  /** Start the replica timeout anew. */
  record StartTimeout() implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.startTimeout();
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      // Later events show that the round has waited.
    }
  }

  record Reply(WriteOutcome outcome) implements WriteEffect {
    @Override
    public void performOn(Shell shell) {
      shell.reply(outcome);
    }

    @Override
    public void explain(Trace trace, NodeId self) {
      trace.note("responded", self, ExplanationText.outcome(outcome));
    }
  }

  /**
   * Performs the effects. It has one method per effect, so that a new effect does not compile until
   * every shell performs it.
   */
  interface Shell {
    void changeIdentity(WriteIdentity identity);

    void probe(NodeId to);

    void forward(NodeId to);

    void createVersion(Durability durability);

    void createHintedVersion(NodeId primary, Durability durability);

    void replicate(NodeId to, Siblings siblings, Durability durability);

    /** Sends the version. A node that does not respond for a while has failed. */
    void replicateToSuspected(NodeId to, Siblings siblings, Durability durability);

    void sendToLearner(NodeId learner, Siblings siblings, Durability durability);

    void sendHint(NodeId fallback, NodeId primary, Siblings siblings, Durability durability);

    void storeLocalHint(NodeId primary, Siblings siblings, Durability durability);

    void requireRepair(NodeId primary);

    void startTimeout();

    void reply(WriteOutcome outcome);
  }
}
