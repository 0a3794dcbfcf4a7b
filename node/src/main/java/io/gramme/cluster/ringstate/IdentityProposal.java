package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.ring.RingIdentity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a ring of 0.4.0 or earlier gains its {@link RingIdentity}: all participants have
 * answered as valid peers, and none has one. Likewise, it closes the identity of a restored ring
 * when all have the same. Any number of members can propose at once.
 *
 * @param ring the ring as this node stores it
 * @param turns the number of periodic gossip turns since the start
 */
record IdentityProposal(NodeDescriptor self, PeerEndpoints ring, long turns) {

  /** An old disk lacks later members, so they get time to send the identity that they have. */
  static final int MIN_TURNS = 5;

  /** The delta to merge, given the last answer of each peer; empty if there is none. */
  Optional<RingDelta> after(Collection<ProbeAnswer> answers) {
    RingIdentity identity = ring.identity();
    boolean isDue = identity.isOpen() || turns >= MIN_TURNS && identity.id().isEmpty();
    if (!isDue || !ring.mayJoin()) return Optional.empty();
    List<String> directories = new ArrayList<>(List.of(self.directoryId()));
    answers.stream().filter(this::isFounder).forEach(it -> directories.add(it.directoryId()));
    if (directories.size() != ring.members()) return Optional.empty();
    return Optional.of(
        RingDelta.about(identity.isOpen() ? identity.closed() : identity.foundedBy(directories)));
  }

  private boolean isFounder(ProbeAnswer answer) {
    return ring.participants().containsKey(answer.id())
        && answer.refusal(ring.identity(), false).isEmpty()
        && answer.ring().equals(ring.identity())
        && answer.ringEpoch() == ring.epoch();
  }
}
