package io.gramme.service.ring;

import io.gramme.core.model.Endpoint;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;

/** A membership change that an operator stages. */
public sealed interface MembershipRequest {

  /** The maximum capacity: ten times an ordinary machine. */
  int MAX_CAPACITY = Member.MAX_CAPACITY;

  /**
   * A node joins.
   *
   * @param by HTTP address of the node, which has no ring yet
   */
  record Join(Endpoint by) implements MembershipRequest {}

  /** A node transfers all its partitions and leaves. */
  record Leave(NodeId node) implements MembershipRequest {}

  /**
   * A new node replaces a member, which may be dead.
   *
   * @param node the member that leaves
   * @param by HTTP address of the new node, which has no ring yet
   */
  record Replace(NodeId node, Endpoint by) implements MembershipRequest {}

  /** A dead node is removed. Its partitions are copied from the other replicas. */
  record ForceRemove(NodeId node) implements MembershipRequest {}

  /**
   * A member changes its capacity, and thus its number of partitions.
   *
   * @param capacity in percent of an ordinary machine, 1 to {@link #MAX_CAPACITY}
   */
  record Capacity(NodeId node, int capacity) implements MembershipRequest {}

  /**
   * A member changes its zone.
   *
   * @param zone up to 64 letters, digits or {@code - _ .}; empty for no zone
   */
  record Zone(NodeId node, String zone) implements MembershipRequest {}

  /** Whether the text is a valid zone. */
  static boolean isZone(String text) {
    return text.matches("[A-Za-z0-9._-]{0,64}");
  }
}
