package io.gramme.core.ring.plan;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.claim.Claim;
import io.gramme.core.ring.plan.Change.Capacity;
import io.gramme.core.ring.plan.Change.ForceRemove;
import io.gramme.core.ring.plan.Change.Join;
import io.gramme.core.ring.plan.Change.Leave;
import io.gramme.core.ring.plan.Change.Replace;
import io.gramme.core.ring.plan.Change.Zone;
import io.gramme.core.ring.plan.PlanProblem.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies staged changes to a membership, one by one. It skips an invalid change and adds a {@link
 * PlanProblem}. Mutable; each {@link MembershipPlan} creates its own.
 */
final class MembershipBuilder implements Change.Visitor {

  private final Ring now;
  private final Set<NodeId> answering;
  private final SortedMap<NodeId, Member> members = new TreeMap<>();
  private final Set<NodeId> removed = new HashSet<>();
  private final Map<NodeId, NodeId> successors = new HashMap<>();
  private final List<PlanProblem> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /**
   * @param now the current ring
   * @param answering the nodes that answered the request for plan inputs
   */
  MembershipBuilder(Ring now, Set<NodeId> answering) {
    now.version().members().forEach(member -> members.put(member.id(), member));
    this.now = now;
    this.answering = answering;
  }

  /** The membership after the changes so far. */
  NewMembership newMembership() {
    return new NewMembership(List.copyOf(members.values()), removed, successors);
  }

  List<PlanProblem> problems() {
    return problems;
  }

  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    lostZones().ifPresent(all::add);
    boolean hasZones = !zonesOf(members.values()).isEmpty();
    for (Member member : members.values())
      if (hasZones && member.zone().isEmpty() && !now.isMember(member.id()))
        all.add(
            member.id()
                + " has no zone, unlike other members, and so counts as outside their zones: set its gramme.node.zone, restart it, and stage the change again");
    return all;
  }

  /** A zone that only changes its name is not given up. */
  private Optional<String> lostZones() {
    Set<String> lost = zonesOf(now.version().members());
    Set<String> left = zonesOf(members.values());
    if (left.size() >= lost.size()) return Optional.empty();
    lost.removeAll(left);
    return Optional.of(
        "the ring gives up %s %s, and then has %d %s for %d replicas%s"
            .formatted(
                lost.size() == 1 ? "zone" : "the zones",
                String.join(", ", lost),
                left.size(),
                left.size() == 1 ? "zone" : "zones",
                now.version().replicas(),
                left.size() < now.version().replicas()
                    ? ": the loss of one zone can affect several replicas of a key"
                    : ""));
  }

  private static Set<String> zonesOf(Collection<Member> some) {
    Set<String> zones = new TreeSet<>();
    for (Member member : some) if (!member.zone().isEmpty()) zones.add(member.zone());
    return zones;
  }

  @Override
  public void onJoin(Join join) {
    NodeId node = join.member().id();
    if (members.containsKey(node)) rejectMember(node, "it cannot join again");
    else if (members.size() == Claim.MAX_MEMBERS) rejectExcess(node);
    else admit(join.member());
  }

  @Override
  public void onLeave(Leave leave) {
    if (isKnown(leave.node(), "leave")) members.remove(leave.node());
  }

  @Override
  public void onReplace(Replace replace) {
    NodeId old = replace.old();
    NodeId by = replace.by().id();
    if (!isKnown(old, "be replaced")) return;
    if (members.containsKey(by)) {
      rejectMember(by, "it cannot replace " + old + "; let " + old + " leave instead");
      return;
    }
    int capacity = members.remove(old).capacity();
    if (capacity != replace.by().capacity())
      warnings.add(
          "%s has a capacity of %d percent, and %s had %d: the shares of the members can change"
              .formatted(by, replace.by().capacity(), old, capacity));
    admit(replace.by());
    successors.replaceAll((gone, successor) -> successor.equals(old) ? by : successor);
    successors.put(old, by);
    if (!answering.contains(old)) markLost(old);
  }

  @Override
  public void onForceRemove(ForceRemove remove) {
    NodeId node = remove.node();
    if (!now.isLeaving(node) && !isKnown(node, "be removed")) return;
    members.remove(node);
    markLost(node);
    if (answering.contains(node))
      problems.add(
          new PlanProblem(
              Kind.STILL_ANSWERS,
              node
                  + " is reachable, but its removal would not transfer its data: "
                  + (now.isLeaving(node) ? "wait until it has left" : "let it leave instead")
                  + ", or stop it first",
              "data that only "
                  + node
                  + " stores is lost, and it may continue to serve the old ring"));
  }

  @Override
  public void onCapacity(Capacity capacity) {
    if (!isKnown(capacity.node(), "change its capacity")) return;
    try {
      admit(members.get(capacity.node()).withCapacity(capacity.percent()));
    } catch (IllegalArgumentException e) {
      reject(Kind.OUT_OF_RANGE, e.getMessage());
    }
  }

  @Override
  public void onZone(Zone zone) {
    if (!isKnown(zone.node(), "change its zone")) return;
    try {
      admit(members.get(zone.node()).inZone(zone.zone()));
    } catch (IllegalArgumentException e) {
      reject(Kind.OUT_OF_RANGE, e.getMessage());
    }
  }

  private void admit(Member member) {
    members.put(member.id(), member);
    removed.remove(member.id());
  }

  private void markLost(NodeId node) {
    removed.add(node);
    warnings.add(
        node
            + " is removed without a transfer: writes that only this node acknowledged are lost."
            + " Make sure that it no longer runs");
  }

  private boolean isKnown(NodeId node, String action) {
    if (members.containsKey(node)) return true;
    reject(
        Kind.UNKNOWN_NODE,
        node + " cannot " + action + ": it is not a member. Members are " + members.keySet());
    return false;
  }

  private void rejectMember(NodeId node, String consequence) {
    reject(Kind.ALREADY_A_MEMBER, node + " is already a member: " + consequence);
  }

  private void rejectExcess(NodeId node) {
    reject(
        Kind.OUT_OF_RANGE,
        node + " cannot join: a ring has at most " + Claim.MAX_MEMBERS + " members");
  }

  private void reject(Kind kind, String message) {
    problems.add(new PlanProblem(kind, message, "cannot be forced: clear the staged changes"));
  }
}
