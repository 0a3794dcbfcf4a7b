package io.gramme.request.coordination.running;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.ExplanationText;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.read.ReadEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains the answers of replicas to a read, and finds those that were stale. */
final class ReadExplanation {

  private final Trace trace;
  private final NodeId self;
  private final ReadPlan plan;
  private final List<VnodeProtocol.KeyRead> answers = new ArrayList<>();
  private final List<VnodeProtocol.DigestRead> digests = new ArrayList<>();

  ReadExplanation(Trace trace, NodeId self, ReadPlan plan) {
    this.trace = trace;
    this.self = self;
    this.plan = plan;
  }

  void begin() {
    trace.note("coordinates", self, "the node that receives a read coordinates it");
    ExplanationText.plan(trace, self, plan.partition(), plan.primaries(), plan.needs());
  }

  void replied(VnodeProtocol.Reply reply) {
    if (reply instanceof VnodeProtocol.KeyRead read) {
      answers.add(read);
      trace.note("answered", read.from(), ExplanationText.found(read));
    } else if (reply instanceof VnodeProtocol.DigestRead digest) {
      digests.add(digest);
      trace.note("answered", digest.from(), "the digest of a large value");
    } else if (reply instanceof VnodeProtocol.Refused refused) {
      trace.note("refused", refused.from(), ExplanationText.reason(refused.why()));
    }
  }

  /** Explains effects before they happen, so that the trace is complete at the reply. */
  void explain(List<ReadEffect> effects) {
    for (ReadEffect effect : effects) {
      effect.explain(trace, self);
      if (effect instanceof ReadEffect.Reply reply) findStale(reply.outcome());
    }
  }

  /** Records the primaries whose answers lack a version that the client receives. */
  private void findStale(ReadOutcome outcome) {
    if (!(outcome instanceof ReadOutcome.Found found)) return;
    for (VnodeProtocol.KeyRead each : answers) noteIfStale(each.from(), each.siblings(), found);
    for (VnodeProtocol.DigestRead each : digests)
      resolve(each).ifPresent(siblings -> noteIfStale(each.from(), siblings, found));
  }

  private void noteIfStale(NodeId from, Siblings stored, ReadOutcome.Found found) {
    if (plan.primaries().contains(from) && !stored.hasSameVersionsAs(found.siblings()))
      trace.note("stale", from, "the replica lacks a version of the response");
  }

  /** The versions behind a digest, if another node returned them and this one did not. */
  private Optional<Siblings> resolve(VnodeProtocol.DigestRead digest) {
    if (answers.stream().anyMatch(it -> it.from().equals(digest.from()))) return Optional.empty();
    return answers.stream()
        .map(VnodeProtocol.KeyRead::siblings)
        .filter(it -> VnodeProtocol.DigestRead.of(plan.key(), it) == digest.digest())
        .findFirst();
  }
}
