package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.Trace;
import java.util.stream.Collectors;

/** The public sentences that explain a consensus round to its client. */
record ConsensusExplanation(Trace trace, NodeId self, ConsensusPlan plan) {

  void planned(ReplicaSet replicas) {
    if (!trace.isOn()) return;
    String nodes =
        replicas.primaries().stream().map(NodeId::value).collect(Collectors.joining(" "));
    String needs =
        replicas.groups().size() == 1
            ? ""
            : plan.isConditional()
                ? " of each group of them"
                : " of the old and of the new replicas";
    trace.note(
        "plans",
        self,
        "partition " + plan.partition() + ", primaries " + nodes + ", needs a majority" + needs);
  }

  void forwarded(NodeId to) {
    trace.note("forwarded", to, "the first primary that responds runs the rounds of the key");
  }

  void confirmed(NodeId coordinator) {
    trace.note("confirmed", coordinator, "only this node may run the request");
  }

  void queued() {
    trace.note("queued", self, "another request has the key");
  }

  void shared() {
    trace.note("queued", self, "the round of another request has taken the change");
  }

  void timedOut() {
    trace.note("waited", self, "the time for the missing responses has passed");
  }

  void lost(NodeId node, boolean isDown) {
    trace.note("lost", node, isDown ? "the node is down" : "the node is suspected to be down");
  }

  void performs(ConsensusEffect effect) {
    if (!trace.isOn()) return;
    if (effect instanceof ConsensusEffect.Prepare it) {
      String question =
          it.ballot() == 0 ? "for its vote, without a ballot" : "to promise ballot " + it.ballot();
      for (NodeId to : it.to()) trace.note("asked", to, question);
    } else if (effect instanceof ConsensusEffect.Accept it) {
      String question = "to accept the " + record(Siblings.of(it.proposal()));
      for (NodeId to : it.to()) trace.note("asked", to, question);
    } else if (effect instanceof ConsensusEffect.Retry) {
      trace.note("retried", self, "the attempt has no majority, or lacks a large value");
    } else if (effect instanceof ConsensusEffect.AwaitTurn) {
      trace.note("retried", self, "no majority has voted for one version; the read needs a ballot");
    }
  }

  void responded(NodeId from, Vote vote) {
    if (!trace.isOn()) return;
    if (vote instanceof Vote.Denied denied) trace.note("refused", from, "it " + denied.text());
    else if (vote instanceof Vote.Promised it)
      trace.note(
          "answered",
          from,
          record(it.siblings()) + (it.isVoted() || plan.isConditional() ? "" : ", not voted"));
    else trace.note("stored", from, "the proposal is synced");
  }

  void decided(Decision decision) {
    if (trace.isOn()) trace.note("responded", self, outcome(decision));
  }

  private String outcome(Decision decision) {
    if (decision instanceof Decision.Chosen it)
      return (plan.isRead() ? "" : "written; ") + record(it.siblings());
    if (decision instanceof Decision.Changed) return "the change has run on the chosen value";
    if (!(decision instanceof Decision.Refused refused)) return "nothing to delete";
    Refusal why = refused.why();
    if (why instanceof Refusal.ConditionFailed it)
      return "the condition does not hold; the key has "
          + (it.revision() == Condition.NO_VALUE ? "no value" : "revision " + it.revision());
    if (why instanceof Refusal.CheckFailed) return "the condition does not hold";
    if (why instanceof Refusal.NoMajority it) return "rejected without a majority: " + it.why();
    if (why instanceof Refusal.Overloaded it) return "rejected, because " + it.what();
    if (why instanceof Refusal.NotReady it) return "rejected, because " + it.why();
    return why.mayBeApplied() ? "the outcome is unknown" : "rejected without a change";
  }

  private String record(Siblings siblings) {
    if (siblings.isEmpty()) return "not found";
    if (plan.isConditional())
      return siblings.isDeleted()
          ? "tombstone"
          : siblings.size() == 1 ? "value" : siblings.size() + " siblings";
    return (siblings.isDeleted() ? "tombstone" : "value")
        + " with revision "
        + Ballots.revisionOf(siblings)
        + " and ballot "
        + Ballots.ballotOf(siblings);
  }
}
