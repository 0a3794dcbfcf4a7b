package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Layout;
import io.gramme.core.ring.Ring;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import io.gramme.service.overview.findings.MemberState;
import io.gramme.service.overview.findings.MemberState.Condition;
import io.gramme.service.status.Admin;
import java.util.Optional;

/**
 * A member as this node knows it, with its own report.
 *
 * @param known the element of {@link Admin#members}
 * @param report empty if this node does not reach the member, or if the member does not respond;
 *     {@link MemberReport#NONE} before the first response
 * @param unavailableSinceMillis the time since which this node does not reach the member, or does
 *     not receive its report, in milliseconds since 1970; 0 if it does
 * @param installation how an operator starts the member
 */
record MemberReply(
    MemberStatus known,
    Optional<MemberReport> report,
    long unavailableSinceMillis,
    Installation installation) {

  String id() {
    return known.id();
  }

  MemberReport reported() {
    return report.orElse(MemberReport.NONE);
  }

  /** Whether the member sent a report with figures. */
  boolean hasAnswered() {
    return !reported().isEmpty();
  }

  /** The state of the member in a ring. Without a ring, no member is ready. */
  MemberState state(Optional<Ring> ring, long hintsWaiting) {
    Condition condition = ring.map(this::condition).orElse(Condition.NOT_READY);
    return new MemberState(
        id(),
        known.http(),
        known.capacity(),
        condition,
        since(condition, ring),
        known.version(),
        hintsWaiting,
        reported(),
        installation,
        known.remark());
  }

  private Condition condition(Ring ring) {
    NodeId node = new NodeId(id());
    if (!known.isReachable()) return Condition.UNREACHABLE;
    if (report.isEmpty()) return Condition.NOT_RESPONDING;
    if (hasAnswered() && !reported().isReady()) return Condition.NOT_READY;
    if (!ring.isMember(node)) return Condition.LEAVING;
    return isJoining(ring, node) ? Condition.JOINING : Condition.UP;
  }

  /** Whether the ring without its current transfers does not contain the node. */
  private static boolean isJoining(Ring ring, NodeId node) {
    if (ring.isSettled()) return false;
    for (Layout before : ring.version().previousLayouts().layouts())
      if (before.members().stream().anyMatch(member -> member.id().equals(node))) return false;
    return !ring.version().previousLayouts().layouts().isEmpty();
  }

  private long since(Condition condition, Optional<Ring> ring) {
    return switch (condition) {
      case UP -> 0;
      case JOINING, LEAVING -> ring.map(known -> known.version().time()).orElse(0L);
      case NOT_READY -> reported().notReadySinceMillis();
      case NOT_RESPONDING, UNREACHABLE -> unavailableSinceMillis;
    };
  }
}
