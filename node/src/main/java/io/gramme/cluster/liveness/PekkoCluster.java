package io.gramme.cluster.liveness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.InternalClusterAction;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Pekko cluster: its state as this node sees it, and changes of its members. */
public final class PekkoCluster {

  private static final Logger LOG = LoggerFactory.getLogger(PekkoCluster.class);

  private final Cluster cluster;
  private final GossipPace pace;

  public PekkoCluster(ActorSystem<?> system) {
    this.cluster = Cluster.get(system);
    this.pace = new GossipPace(cluster.settings().MonitoredByNrOfMembers());
  }

  static boolean isPresent(MemberStatus status) {
    return status == MemberStatus.joining()
        || status == MemberStatus.weaklyUp()
        || status == MemberStatus.up();
  }

  /** The address of this node. */
  String address() {
    return cluster.selfMember().address().toString();
  }

  /** The id of this start of the node. */
  public int startId() {
    return startIdOf(cluster.selfMember());
  }

  static int startIdOf(Member member) {
    return NodeStart.idOf(member.getRoles(), member.uniqueAddress().longUid());
  }

  /** Whether this node is a member. */
  boolean isMember() {
    return isPresent(cluster.selfMember().status());
  }

  /** The addresses of all members, in any state; empty unless this node is one. */
  Set<String> members() {
    if (!isMember()) return Set.of();
    // The events of a join arrive one by one, so this node's own can precede those of the others.
    CurrentClusterState state = cluster.state();
    if (state.getLeader() == null) return Set.of();
    Set<String> addresses = new HashSet<>(Set.of(address()));
    for (Member member : state.getMembers()) addresses.add(member.address().toString());
    return addresses;
  }

  /** Whether the actor system with a unique id is a present member, and that of a start. */
  boolean contains(NodeStart start, long uid) {
    for (Member member : cluster.state().getMembers()) {
      if (member.uniqueAddress().longUid() == uid)
        return isPresent(member.status()) && member.getRoles().containsAll(start.roles());
    }
    return false;
  }

  /** The number of reachable members, with this node. */
  int size() {
    return presentAddresses().size();
  }

  private Set<Address> presentAddresses() {
    CurrentClusterState state = cluster.state();
    Set<Address> present = new HashSet<>();
    for (Member member : state.getMembers())
      if (isPresent(member.status())) present.add(member.address());
    for (Member member : state.getUnreachable()) present.remove(member.address());
    return present;
  }

  /** The addresses of earlier starts that the cluster has not removed yet. */
  Set<String> downAddresses() {
    Set<String> addresses = new HashSet<>();
    for (Member member : cluster.state().getMembers())
      if (member.status() == MemberStatus.down()) addresses.add(member.address().toString());
    return addresses;
  }

  /**
   * Joins the cluster of the members at some addresses, through one of them. A join through seed
   * nodes would make each member parse and compare this node's configuration while it serves
   * requests. The choice is random, so that a later attempt avoids a member that does not answer.
   */
  void join(List<String> addresses) {
    String contact = addresses.get(ThreadLocalRandom.current().nextInt(addresses.size()));
    LOG.debug("Joining the Pekko cluster through {}", contact);
    cluster.join(AddressFromURIString.parse(contact));
  }

  /** Creates a cluster that contains only this node. */
  void create() {
    LOG.debug("Creating a Pekko cluster");
    cluster.join(cluster.selfMember().address());
  }

  /**
   * Removes earlier starts of a node. Two members with the same node id are always two starts of
   * one node: the lock of the data directory prevents simultaneous starts, and peers reject a
   * second node with the same id. The earlier start has therefore ended. No other code downs
   * members.
   *
   * <p>The node itself and the members that monitor its earlier start do this. In a large ring, the
   * same change by all members would conflict.
   *
   * @param isSelf whether the start is that of this node
   */
  void removeEarlierStarts(NodeStart reported, boolean isSelf) {
    for (Member other : cluster.state().getMembers()) {
      if (!isSelf && !monitors(other.address())) continue;
      boolean isEarlier =
          NodeStart.of(other.getRoles()).filter(it -> it.isBefore(reported)).isPresent();
      if (!isEarlier || other.status() == MemberStatus.down()) continue;
      LOG.debug(
          "Node {} has restarted; removing its earlier start at {} from the Pekko cluster",
          reported.id(),
          other.address());
      cluster.down(other.address());
    }
  }

  /** Whether this node sends heartbeats to an address. */
  private boolean monitors(Address address) {
    return cluster.failureDetector().isMonitoring(address);
  }

  /** Returns what the cluster reports now about the peer of an entry. */
  Function<PeerAddresses.Entry, ClusterReport> reports() {
    CurrentClusterState state = cluster.state();
    // The text of an address is computed once. To parse it for each peer takes much longer.
    Map<String, Member> members = new HashMap<>();
    for (Member member : state.getMembers()) members.put(member.address().toString(), member);
    Set<Member> unreachable = state.getUnreachable();
    return entry -> {
      Member member = members.get(entry.address());
      // A start on a new disk can get the port of an earlier one, which the cluster still monitors.
      if (member == null || !member.hasRole(NodeStart.roleOf(entry.startCount())))
        return ClusterReport.ABSENT;
      Address address = member.address();
      if (monitors(address))
        return cluster.failureDetector().isAvailable(address)
            ? ClusterReport.ANSWERS
            : ClusterReport.SILENT;
      if (!isPresent(member.status())) return ClusterReport.ABSENT;
      return unreachable.contains(member) ? ClusterReport.SUSPECTED : ClusterReport.PRESENT;
    };
  }

  /**
   * Makes Pekko gossip, at the {@link GossipPace}, while a reachable member has not seen the last
   * change of the cluster.
   *
   * <p>A message of Pekko's gossip contains a number of each member that has ever changed the
   * cluster. Without a change, Pekko therefore gossips seldom ({@code
   * pekko.cluster.gossip-interval}).
   */
  void spreadChange(boolean isReady, long nowMillis) {
    if (cluster.state().getSeenBy().containsAll(presentAddresses())) return;
    List<MemberStatus> members = new ArrayList<>();
    for (Member member : cluster.state().getMembers()) members.add(member.status());
    if (pace.isDue(changeOf(members), members.size(), isReady, nowMillis))
      cluster.clusterCore().tell(InternalClusterAction.GossipTick$.MODULE$, ActorRef.noSender());
  }

  private static GossipPace.Change changeOf(List<MemberStatus> members) {
    if (members.contains(MemberStatus.leaving()) || members.contains(MemberStatus.exiting()))
      return GossipPace.Change.LEAVE;
    return members.stream().allMatch(MemberStatus.up()::equals)
        ? GossipPace.Change.NONE
        : GossipPace.Change.JOIN_OR_REMOVAL;
  }
}
