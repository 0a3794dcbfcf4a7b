package io.gramme.service.status;

import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.stats.FailedRequests;
import io.gramme.stats.SlowRequests;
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
   * Whether this node is a member of a ring, and has its users and bucket properties. Other nodes
   * cannot say what exists in the ring; {@link #readiness} has the reason.
   */
  boolean isComplete();

  /** Statistics under the names of Riak. The values are numbers, texts or lists. */
  SortedMap<String, Object> stats();

  /** The current ring, as a JSON tree of maps, lists, texts and numbers. */
  SortedMap<String, Object> ring();

  /**
   * The epoch of the current ring, 0 without a ring. It is cheap, because every response has it.
   */
  long ringEpoch();

  /** {@code host:port} of the HTTP interfaces of this node and of the ring members. */
  Set<String> addresses();

  /** The hints that this node stores, as a JSON tree. */
  SortedMap<String, Object> hints();

  /** The state of anti-entropy, as a JSON tree. */
  SortedMap<String, Object> antiEntropy();

  /** The latest slow requests of this node, as a JSON tree. */
  SortedMap<String, Object> slow();

  /** The same requests. The front end adds those that waited for their socket. */
  SlowRequests slowRequests();

  /** The failed requests of this node. The front end adds those that fail in its own code. */
  FailedRequests failedRequests();

  /** How often reads miss the latest write, as a JSON tree. */
  SortedMap<String, Object> consistency();

  /** The state of every member from the view of this node, as a JSON tree. */
  List<SortedMap<String, Object>> members();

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
   * Reads a key from this node's replica, as a JSON tree: its dots, whether it is deleted, and a
   * digest of its bytes. Fault tests compare replicas with it.
   *
   * @return empty if the settings do not allow it
   */
  Optional<CompletionStage<SortedMap<String, Object>>> replica(Key key);

  /** The answer to a probe of another node, as a JSON tree. */
  SortedMap<String, Object> self();
}
