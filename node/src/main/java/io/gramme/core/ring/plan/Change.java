package io.gramme.core.ring.plan;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;

/**
 * A membership change that an operator stages. {@link MembershipPlan} computes the result of
 * several.
 */
public sealed interface Change {

  /** The node that the change affects. A node has at most one staged change. */
  NodeId subject();

  /** The name of this kind of change in requests and responses. */
  String kind();

  /** Calls the method of the visitor for this type of change. */
  void accept(Visitor visitor);

  /** One method per type of change, so that the compiler finds a missing case. */
  interface Visitor {
    /** A node becomes a member. */
    void onJoin(Join join);

    /** A member leaves after the transfer of its partitions. */
    void onLeave(Leave leave);

    /** A node takes over the partitions of a member. */
    void onReplace(Replace replace);

    /** A member is removed without a transfer from it. */
    void onForceRemove(ForceRemove remove);

    /** The capacity of a member changes. */
    void onCapacity(Capacity capacity);

    /** The zone of a member changes. */
    void onZone(Zone zone);
  }

  /**
   * A node becomes a member.
   *
   * @param member the new node with its capacity and zone
   */
  record Join(Member member) implements Change {
    @Override
    public NodeId subject() {
      return member.id();
    }

    @Override
    public void accept(Visitor visitor) {
      visitor.onJoin(this);
    }

    @Override
    public String kind() {
      return "join";
    }

    @Override
    public String toString() {
      return member.id() + " joins";
    }
  }

  /**
   * A member leaves after the transfer of its partitions.
   *
   * @param node the member
   */
  record Leave(NodeId node) implements Change {
    @Override
    public NodeId subject() {
      return node;
    }

    @Override
    public void accept(Visitor visitor) {
      visitor.onLeave(this);
    }

    @Override
    public String kind() {
      return "leave";
    }

    @Override
    public String toString() {
      return node + " leaves";
    }
  }

  /**
   * A node takes over the partitions of a member. A reachable member transfers them itself.
   * Otherwise the data comes from the other replicas, and the member counts as lost.
   *
   * @param old the member that leaves
   * @param by the node that replaces it
   */
  record Replace(NodeId old, Member by) implements Change {
    @Override
    public NodeId subject() {
      return old;
    }

    @Override
    public void accept(Visitor visitor) {
      visitor.onReplace(this);
    }

    @Override
    public String kind() {
      return "replace";
    }

    @Override
    public String toString() {
      return by.id() + " replaces " + old;
    }
  }

  /**
   * A member is removed. Data that only this member stores is lost.
   *
   * @param node the member
   */
  record ForceRemove(NodeId node) implements Change {
    @Override
    public NodeId subject() {
      return node;
    }

    @Override
    public void accept(Visitor visitor) {
      visitor.onForceRemove(this);
    }

    @Override
    public String kind() {
      return "force-remove";
    }

    @Override
    public String toString() {
      return node + " is removed by force";
    }
  }

  /**
   * The capacity of a member changes.
   *
   * @param node the member
   * @param percent of an ordinary machine; the plan rejects a value out of range
   */
  record Capacity(NodeId node, int percent) implements Change {
    @Override
    public NodeId subject() {
      return node;
    }

    @Override
    public void accept(Visitor visitor) {
      visitor.onCapacity(this);
    }

    @Override
    public String kind() {
      return "capacity";
    }

    @Override
    public String toString() {
      return node + " has a capacity of " + percent + " percent";
    }
  }

  /**
   * The zone of a member changes.
   *
   * @param node the member
   * @param zone the new name; the plan rejects an invalid one
   */
  record Zone(NodeId node, String zone) implements Change {
    @Override
    public NodeId subject() {
      return node;
    }

    @Override
    public void accept(Visitor visitor) {
      visitor.onZone(this);
    }

    @Override
    public String kind() {
      return "zone";
    }

    @Override
    public String toString() {
      return node + (zone.isEmpty() ? " is in no zone" : " is in zone " + zone);
    }
  }
}
