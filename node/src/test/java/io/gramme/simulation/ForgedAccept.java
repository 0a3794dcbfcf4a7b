package io.gramme.simulation;

import io.gramme.core.causality.Lineage;
import io.gramme.core.causality.Rank;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;

/** The {@code Accept} of a conditional write, as planted faults change it on its way. */
public record ForgedAccept(Accept genuine) {

  public Accept rankedByOwnTime() {
    Version proposal = genuine.proposal();
    return ranked(new Rank(proposal.time(), proposal.rank().order()));
  }

  public Accept ranked(Rank rank) {
    return with(rank, genuine.proposal().lineage().heads());
  }

  public Accept withHeads(VersionVector heads) {
    return with(genuine.proposal().rank(), heads);
  }

  private Accept with(Rank rank, VersionVector heads) {
    Version it = genuine.proposal();
    var lineage = new Lineage(rank, heads, it.lineage().request(), it.lineage().attempts());
    return new Accept(
        genuine.request(),
        genuine.partition(),
        genuine.stamp(),
        genuine.key(),
        new Version(it.dot(), it.time(), it.past(), it.payload(), lineage),
        genuine.policy(),
        genuine.deadlineMillis(),
        genuine.replyTo());
  }
}
