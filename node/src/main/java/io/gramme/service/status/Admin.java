package io.gramme.service.status;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.documents.AntiEntropyStatus;
import io.gramme.documents.Consistency;
import io.gramme.documents.HintStatus;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.Replica;
import io.gramme.documents.RingStatus;
import io.gramme.documents.SlowList;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.platform.stats.RefusedCommands;
import io.gramme.platform.stats.SlowRequests;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/**
 * The queries of an operator to one node. Thread-safe. All methods except {@link #replica} answer
 * immediately from memory.
 */
public interface Admin {

  /** The version of Riak whose interfaces a node has. Riak's clients select functions by it. */
  String RIAK_VERSION = "3.2.1";

  /**
   * Whether the node serves requests.
   *
   * @param reasons messages for the operator; empty if the node is ready
   * @param warnings problems of a node that serves
   */
  record Readiness(List<String> reasons, List<String> warnings) {

    public Readiness {
      reasons = List.copyOf(reasons);
      warnings = List.copyOf(warnings);
    }

    public boolean isReady() {
      return reasons.isEmpty();
    }
  }

  Readiness readiness();

  /**
   * Whether clients should move to other nodes, because this one leaves its ring or has left it. It
   * begins with the staged change, while the node still serves.
   */
  boolean isLeaving();

  /** Whether this node has a ring, and reaches no quorum for more than half of its partitions. */
  boolean isCutOff();

  /**
   * Whether this node is a member of a ring, and has its users and bucket properties. Other nodes
   * cannot say what exists in the ring; {@link #readiness} has the reason.
   */
  boolean isComplete();

  /** Statistics under the names of Riak. The values are numbers, texts or lists. */
  SortedMap<String, Object> stats();

  /** The current ring; empty if this node has none. */
  Optional<RingStatus> ring();

  /**
   * The epoch of the current ring, 0 without a ring. It is cheap, because every response has it.
   */
  long ringEpoch();

  /** The members that the writes of this node ask last. */
  Set<NodeId> lateMembers();

  /** The identity of the ring; empty while the node knows none. It is cheap, and never changes. */
  Optional<String> ringIdentity();

  /** {@code host:port} of the HTTP interfaces of this node and of the ring members. */
  Set<String> addresses();

  /** The hints that this node stores. */
  HintStatus hints();

  /** The state of anti-entropy. */
  AntiEntropyStatus antiEntropy();

  /** The latest slow requests of this node. */
  SlowList slow();

  /** The same requests. The front end adds those that waited for their socket. */
  SlowRequests slowRequests();

  /** The failed requests of this node. The front end adds those that fail in its own code. */
  FailedRequests failedRequests();

  /** The counts to which the Redis port adds its refusals. */
  RefusedCommands refusedCommands();

  /** How often reads miss the latest write. */
  Consistency consistency();

  /** The state of every member from the view of this node. */
  List<MemberStatus> members();

  /**
   * A peer has probed this node, which then probes the peer.
   *
   * @return false if a test has cut the connection to that peer
   */
  boolean noticed(NodeId asker);

  /**
   * Cuts the connections to these peers only, to test network partitions.
   *
   * @return false if the settings do not allow it
   */
  boolean cutOff(Set<NodeId> peers);

  /**
   * Reads a key from this node's replica: its dots, whether it is deleted, and a digest of its
   * bytes. Fault tests compare replicas with it.
   *
   * @return empty if the settings do not allow it
   */
  Optional<CompletionStage<Replica>> replica(Key key);

  /** The answer to a probe of another node. */
  NodeSelf self();
}
