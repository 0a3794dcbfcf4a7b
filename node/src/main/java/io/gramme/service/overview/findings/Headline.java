package io.gramme.service.overview.findings;

import io.gramme.core.model.RequestFailure;
import io.gramme.documents.overview.Move;
import java.util.List;
import java.util.Optional;

/** Describes a cluster in two or three sentences. */
public record Headline(ClusterState cluster) {

  @Override
  public String toString() {
    return cluster
        .ring()
        .map(ring -> members() + keys(ring) + new ExperienceFindings(cluster).sentence() + moves())
        .orElseGet(this::withoutRing);
  }

  private String withoutRing() {
    return cluster.isStarting() ? "This node is starting." : "This node has no ring yet.";
  }

  private String members() {
    int serving = cluster.serving();
    int all = cluster.members().size();
    if (serving < all)
      return serving + " of " + all + " members " + (serving == 1 ? "is" : "are") + " up.";
    return all == 1 ? "The only member is up." : "All " + all + " members are up.";
  }

  private String keys(RingHealth ring) {
    FailingRequests failing = ring.failing();
    Optional<String> everywhere = failing.forAllKeys();
    if (everywhere.isPresent()) return " " + everywhere.get();
    if (!failing.isEmpty()) {
      boolean isCertain = failing.has(RequestFailure.READS) || failing.has(RequestFailure.WRITES);
      if (!isCertain && cluster.isNewRing())
        return " The new ring is starting: reads can fail until its members have compared their"
            + " partitions once.";
      return " Requests for some keys "
          + (isCertain ? "fail" : "can fail")
          + (failing.hasDefaultBuckets() ? "." : " in " + failing.names() + ".");
    }
    if (ring.votes().withoutMajority() > 0 && !cluster.isNewRing()) return ring.votes().effect();
    if (ring.availability().incomplete() > 0 || cluster.serving() < cluster.members().size())
      return cluster.areClientsWell() ? " All keys can be read and written." : "";
    List<String> fewer = ring.buckets().fewerReplicas();
    return " Every key has "
        + new Count(ring.replicas(), "replica")
        + (fewer.isEmpty() ? "." : ", except in " + Names.first(fewer) + ".");
  }

  private String moves() {
    if (cluster.moves().isEmpty()) return "";
    Count partitions =
        new Count(cluster.moves().stream().map(Move::partition).distinct().count(), "partition");
    List<String> receivers = cluster.moves().stream().map(Move::to).distinct().sorted().toList();
    return " "
        + partitions
        + partitions.verb(" is", " are")
        + " being transferred to "
        + new Names(receivers)
        + ".";
  }
}
