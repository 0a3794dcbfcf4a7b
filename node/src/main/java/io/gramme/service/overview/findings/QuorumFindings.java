package io.gramme.service.overview.findings;

import io.gramme.core.model.RequestFailure;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.service.overview.findings.BucketFacts.WithoutEffect;
import java.util.ArrayList;
import java.util.List;

/** Finds the problems of bucket properties, and of the connections between running members. */
record QuorumFindings(ClusterState cluster, RingHealth ring) {

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    addHighQuorums(found, ring.buckets().alwaysFailing());
    addDisconnected(found);
    addRaised(found, ring.buckets().raised());
    found.addAll(new LossFindings(cluster, ring).problems());
    addWithoutEffect(found, ring.buckets().withoutEffect());
    return found;
  }

  private void addHighQuorums(List<Problem> found, FailingRequests always) {
    if (always.isEmpty()) return;
    found.add(
        new Problem(
            Severity.CRITICAL,
            "quorum_too_high",
            List.of(),
            0,
            "The ring cannot reach the quorums of " + always.names() + ".",
            always.toString(),
            "Add members, or lower the quorums. Show the properties of a bucket:",
            cluster.commandLine().command("props BUCKET")));
  }

  /** This also happens for a moment after each start, so it needs a repair only with an effect. */
  private void addDisconnected(List<Problem> found) {
    List<String> ids = new ArrayList<>();
    List<String> clauses = new ArrayList<>();
    for (MemberState member : cluster.members()) {
      List<String> missed = cluster.missedBy(member);
      if (missed.isEmpty()) continue;
      ids.add(member.id());
      clauses.add(member.id() + " does not reach " + Names.first(missed));
    }
    if (ids.isEmpty()) return;
    found.add(
        new Problem(
            ring.isAffected() ? Severity.CRITICAL : Severity.INFO,
            "members_disconnected",
            ids,
            0,
            clauses.get(0)
                + (ids.size() == 1 ? "." : ". " + ids.size() + " members miss a running member."),
            (ring.isAffected() ? "This depends on the member that a client uses. " : "")
                + new ClientEffect(cluster, ring),
            "If this lasts, check the network and the firewall. Run this on " + ids.get(0) + ":",
            cluster.commandLine().program() + " doctor"));
  }

  private void addRaised(List<Problem> found, List<String> raised) {
    if (raised.isEmpty()) return;
    boolean isMissing = ring.failing().has(RequestFailure.READS_OF_UNCOPIED_KEYS);
    found.add(
        new Problem(
            isMissing ? Severity.CRITICAL : Severity.INFO,
            "replicas_unfilled",
            List.of(),
            0,
            "The new replicas of " + Names.first(raised) + " may still lack keys.",
            isMissing
                ? "Too few available replicas have some of these keys. A higher n_val cannot copy them"
                    + " from a member that is down."
                : "Until anti-entropy has copied them, only the former replicas count.",
            "This ends when all members run and have compared their partitions. Show the members:",
            cluster.commandLine().command("members")));
  }

  /** Clients may store properties of their own on purpose. */
  private void addWithoutEffect(List<Problem> found, WithoutEffect properties) {
    if (properties.count() == 0) return;
    int others = properties.count() - properties.first().size();
    found.add(
        new Problem(
            Severity.INFO,
            "properties_without_effect",
            List.of(),
            0,
            properties.count() == 1
                ? "1 property has no effect."
                : properties.count() + " properties have no effect.",
            String.join(" ", properties.first()) + (others == 0 ? "" : " And " + others + " more."),
            "If a name is a mistake, set the real property. Show the properties of a bucket:",
            cluster.commandLine().command("props BUCKET")));
  }
}
