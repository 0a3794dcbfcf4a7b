package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import java.util.Locale;

/**
 * The state of one member, as another member sees it.
 *
 * @param id the id of the member
 * @param http its HTTP address
 * @param capacity in percent of a normal node; 0 if it is leaving
 * @param condition its condition
 * @param sinceMillis the start of this condition, in milliseconds since 1970; 0 if it is up, or if
 *     the time is unknown
 * @param version the version of its program; empty if it is unknown
 * @param hintsWaiting the number of hints that the other members store for it
 * @param report the report of the member about itself
 * @param installation how an operator starts it
 * @param remark why the node at its address is rejected, or another remark; usually empty
 */
public record MemberState(
    String id,
    String http,
    int capacity,
    Condition condition,
    long sinceMillis,
    String version,
    long hintsWaiting,
    MemberReport report,
    Installation installation,
    String remark) {

  /** The condition of a member. */
  public enum Condition {
    UP,
    /** The member receives its first partitions. */
    JOINING,
    /** The member transfers its last partitions to others. */
    LEAVING,
    /** The member responds, but rejects requests for data. */
    NOT_READY,
    /** The member is reachable, but does not respond in time. */
    NOT_RESPONDING,
    UNREACHABLE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Whether the replicas of the member are available. */
  public boolean isServing() {
    return switch (condition) {
      case UP, JOINING, LEAVING -> true;
      case NOT_READY, NOT_RESPONDING, UNREACHABLE -> false;
    };
  }

  /** Whether it no longer owns partitions, in any condition. */
  boolean isLeaving() {
    return capacity == 0;
  }

  /** The host of its HTTP address. */
  String host() {
    return http.substring(0, Math.max(0, http.lastIndexOf(':')));
  }
}
