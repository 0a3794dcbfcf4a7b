package io.gramme.cluster.ringstate;

import io.gramme.cluster.ringstate.RingProtocol.ProposeVersion;
import io.gramme.core.model.JournalError;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.TakeBack;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * The member that stores each unforced commit first. It accepts one successor of each ring version,
 * so no concurrent commit supersedes a version that has served clients. The node of a {@link
 * TakeBack} is its arbiter.
 */
record Arbiter(NodeId node) {
  /** A later proposal could take effect after its operator has seen a failure. */
  static final Duration VALID_FOR = Duration.ofSeconds(7);

  /** The wait for the reply. With the plan, it stays below the timeout of the command. */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The lowest member that has answered; empty if none has.
   *
   * @param answering the nodes that have reported for the plan. Without force, a member is missing
   *     only if the plan removes it as lost
   */
  static Optional<Arbiter> of(RingState state, Set<NodeId> answering) {
    return answering.stream()
        .filter(state.ring().orElseThrow()::isMember)
        .min(Comparator.naturalOrder())
        .map(Arbiter::new);
  }

  /** The reason not to store a proposal. A second copy of the stored one has none. */
  Optional<String> objection(RingState state, ProposeVersion proposal, long nowMillis) {
    RingVersion version = proposal.page().decoded().versions().get(0);
    RingId current = state.digest().version();
    if (version.id().equals(current)) return Optional.empty();
    if (!version.parent().equals(current))
      return Optional.of(
          "the plan is outdated, because "
              + node
              + " has another version of the ring: check the current plan, then commit it");
    if (new TakeBack(node).isOutdated(state.ring().orElseThrow(), version))
      return Optional.of(
          "the plan is outdated, because the transfers to "
              + node
              + " have continued: check the current plan, then commit it");
    if (!(state.addresses().checkIdentity(proposal.from()) instanceof AddressBook.Accepted))
      return Optional.of(this + " has not accepted this node: commit at " + node);
    return nowMillis > proposal.deadlineMillis()
        ? Optional.of(this + " received this one too late: check the clocks, or commit at " + node)
        : Optional.empty();
  }

  /** The objection after an error of the journal; empty if the version may be stored. */
  Optional<String> objection(JournalError error) {
    return error == JournalError.WRITE_FAILED
        ? Optional.empty()
        : Optional.of(this + " cannot store this one: check the free space of its disk");
  }

  /** The subject of a sentence for operators. */
  @Override
  public String toString() {
    return node + ", which stores each commit first,";
  }
}
