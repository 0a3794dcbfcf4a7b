package io.gramme.cluster.liveness;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how a node joins a Pekko cluster, creates one, or leaves one for a larger one.
 *
 * <pre>
 *   Outside ──a peer is in a cluster───────────► Joining ──member──► Inside
 *    ▲ │ ▲ └──all peers answered, or a majority     │                  │
 *    │ │ │    for majorityTimeout, and this         │                  │
 *    │ │ │    node has the lowest id: create────────┼─────────────────►│
 *    │ │ └──────────────joinTimeout─────────────────┘                  │
 *    │ └─┬─restart: its address is taken────────────┘                  │
 *    └───┴─────────restart: a larger cluster exists────────────────────┘
 * </pre>
 *
 * <p>A join that succeeds after its timeout reaches Inside through {@link Admitted}.
 *
 * <p>There are no seed nodes. A seed node that restarts during a network partition would create a
 * second cluster, and the two could never merge. Two clusters can still arise when a majority
 * restarts while the other nodes are unreachable. A node inside a cluster therefore continues to
 * look for a larger one.
 */
public sealed interface Bootstrap {

  /** A round of probes has ended. */
  Step<Bootstrap, Effect> onProbes(ProbeResults results);

  /** The id of the cluster that this node is in or joins; empty if there is none. */
  String clusterId();

  /**
   * The results of one round of probes.
   *
   * @param answers of the other members of the ring
   * @param ringSize the number of members of the ring, with this node; 0 while this node must stay
   *     out of clusters
   * @param members the addresses in the Pekko cluster of this node, with its own; empty if it is in
   *     none
   * @param clusterSize the number of reachable members of that cluster, with this node
   * @param address of this node's actors
   * @param nowMillis by a monotonic clock
   */
  record ProbeResults(
      Collection<ProbeAnswer> answers,
      int ringSize,
      Set<String> members,
      int clusterSize,
      String address,
      long nowMillis) {
    boolean isMember() {
      return !members.isEmpty();
    }

    /** The id that another member of this node's cluster tells. */
    Optional<String> idOfOwnCluster() {
      return answers.stream()
          .filter(peer -> peer.isInCluster() && members.contains(peer.address()))
          .map(ProbeAnswer::clusterId)
          .findFirst();
    }

    /** Whether all other members of this node's cluster answer, and have higher ids. */
    boolean isLowestOfOwnCluster(NodeId self) {
      long higher =
          answers.stream()
              .filter(peer -> members.contains(peer.address()) && self.compareTo(peer.id()) < 0)
              .count();
      return higher == members.size() - 1;
    }

    /**
     * Whether a cluster still has a member with this node's address, from an earlier start. The
     * cluster removes it when all its members are reachable, which can take days.
     */
    boolean isAddressTaken() {
      return answers.stream().anyMatch(answer -> answer.downAddresses().contains(address));
    }

    /**
     * Whether this node's cluster contains the whole ring, according to all answers. Heartbeats
     * then report each change, and no search is necessary.
     */
    boolean isWhole(String clusterId) {
      return isMember()
          && ringSize > 0
          && clusterSize >= ringSize
          && answers.stream().allMatch(answer -> answer.clusterId().equals(clusterId));
    }
  }

  /**
   * The data that all states share.
   *
   * @param self this node
   * @param majorityTimeout how long a majority waits for the other nodes before it creates a
   *     cluster
   * @param joinTimeout how long a join may take before the node starts again
   * @param freshClusterId the id of a cluster that this node would create
   */
  record Self(NodeId self, Duration majorityTimeout, Duration joinTimeout, String freshClusterId) {}

  /** The initial state. The node serves requests in it too. */
  static Bootstrap outside(Self self) {
    return new Outside(self, Outside.NO_MAJORITY);
  }

  /**
   * In no cluster.
   *
   * @param majoritySinceMillis the start of the time in which a majority without a cluster has
   *     answered
   */
  record Outside(Self self, long majoritySinceMillis) implements Bootstrap {

    private static final long NO_MAJORITY = Long.MIN_VALUE;

    @Override
    public Step<Bootstrap, Effect> onProbes(ProbeResults results) {
      if (results.isMember()) return new Admitted(self, 0).onProbes(results);
      if (results.ringSize() == 0) return Step.to(outside(self));
      Optional<ProbeAnswer> greatest =
          results.answers().stream().filter(ProbeAnswer::isInCluster).max(LARGEST_CLUSTER_LAST);
      return greatest.isPresent() ? join(greatest.get(), results) : createIfDue(results);
    }

    private Step<Bootstrap, Effect> join(ProbeAnswer greatest, ProbeResults results) {
      String clusterId = greatest.clusterId();
      List<String> addresses =
          results.answers().stream()
              .filter(answer -> answer.clusterId().equals(clusterId))
              .map(ProbeAnswer::address)
              .sorted()
              .toList();
      return Step.to(new Joining(self, clusterId, results.nowMillis()), new Join(addresses));
    }

    private Step<Bootstrap, Effect> createIfDue(ProbeResults results) {
      int answering = results.answers().size() + 1;
      if (answering * 2 <= results.ringSize()) return Step.to(outside(self));
      long since = majoritySinceMillis == NO_MAJORITY ? results.nowMillis() : majoritySinceMillis;
      boolean isDue =
          answering == results.ringSize()
              || results.nowMillis() - since > self.majorityTimeout().toMillis();
      boolean isLowest =
          results.answers().stream().allMatch(other -> self.self().compareTo(other.id()) < 0);
      return isDue && isLowest
          ? Step.to(
              new Joining(self, self.freshClusterId(), results.nowMillis()), new CreateCluster())
          : Step.to(new Outside(self, since));
    }

    @Override
    public String clusterId() {
      return "";
    }
  }

  /** Joins a cluster of other nodes, or creates one. */
  record Joining(Self self, String clusterId, long sinceMillis) implements Bootstrap {

    @Override
    public Step<Bootstrap, Effect> onProbes(ProbeResults results) {
      // A peer can join before the next round of the creator, and then both would wait for the id.
      if (results.isMember())
        return Step.to(new Inside(self, results.idOfOwnCluster().orElse(clusterId), 0));
      long took = results.nowMillis() - sinceMillis;
      long timeout = self.joinTimeout().toMillis();
      // After a restart, the actor system has another port.
      if (results.isAddressTaken() && took > timeout / 2)
        return Step.to(outside(self), new RestartActorSystem());
      return Step.to(took > timeout ? outside(self) : this);
    }
  }

  /**
   * In a cluster whose id is unknown. Pekko accepts the response to any earlier join, however late,
   * so only another member can tell the id. If none has one, the lowest member gives its own.
   *
   * @param rounds the number of rounds in which no member has told it
   */
  record Admitted(Self self, int rounds) implements Bootstrap {
    /** The other members may have ended, and no node joins a cluster without an id. */
    static final int ROUNDS_BEFORE_RESTART = 20;

    @Override
    public Step<Bootstrap, Effect> onProbes(ProbeResults results) {
      Optional<String> told = results.idOfOwnCluster();
      if (told.isPresent()) return Step.to(new Inside(self, told.get(), 0));
      if (results.isLowestOfOwnCluster(self.self()))
        return Step.to(new Inside(self, self.freshClusterId(), 0));
      return rounds < ROUNDS_BEFORE_RESTART
          ? Step.to(new Admitted(self, rounds + 1))
          : Step.to(outside(self), new RestartActorSystem());
    }

    @Override
    public String clusterId() {
      return "";
    }
  }

  /**
   * In a cluster.
   *
   * @param lesserRounds the number of successive rounds in which a larger cluster existed
   */
  record Inside(Self self, String clusterId, int lesserRounds) implements Bootstrap {

    /** A peer may be about to change its cluster, so one round is not enough. */
    private static final int ROUNDS_BEFORE_RESTART = 3;

    @Override
    public Step<Bootstrap, Effect> onProbes(ProbeResults results) {
      boolean isLesser =
          results.answers().stream().anyMatch(other -> isGreater(other, results.clusterSize()));
      int rounds = isLesser ? lesserRounds + 1 : 0;
      return rounds < ROUNDS_BEFORE_RESTART
          ? Step.to(new Inside(self, clusterId, rounds))
          : Step.to(outside(self), new RestartActorSystem());
    }

    private boolean isGreater(ProbeAnswer other, int clusterSize) {
      if (!other.isInCluster() || other.clusterId().equals(clusterId)) return false;
      int bySize = Integer.compare(other.clusterSize(), clusterSize);
      return bySize != 0 ? bySize > 0 : other.clusterId().compareTo(clusterId) > 0;
    }
  }

  Comparator<ProbeAnswer> LARGEST_CLUSTER_LAST =
      Comparator.comparingInt(ProbeAnswer::clusterSize).thenComparing(ProbeAnswer::clusterId);

  /** The effects that the actor performs. */
  sealed interface Effect {
    void performOn(Shell shell);
  }

  /** Joins the cluster of the nodes at these addresses. */
  record Join(List<String> addresses) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.join(addresses);
    }
  }

  /** Creates a cluster. */
  record CreateCluster() implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.createCluster();
    }
  }

  /**
   * Restarts the actor system. A member of one cluster cannot join another, and a node whose
   * address is taken can join none.
   */
  record RestartActorSystem() implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.restartActorSystem();
    }
  }

  /** One method per effect, so that a new effect does not compile until every shell performs it. */
  interface Shell {
    void join(List<String> addresses);

    void createCluster();

    void restartActorSystem();
  }
}
