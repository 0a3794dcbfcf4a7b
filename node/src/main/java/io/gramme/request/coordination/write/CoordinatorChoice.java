package io.gramme.request.coordination.write;

import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.WritePlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Selects the nodes that may coordinate a write. */
public final class CoordinatorChoice {

  private CoordinatorChoice() {}

  /** The candidates of a forwarded write: it is never forwarded twice. */
  public static List<NodeId> ofForwarded(WritePlan plan, NodeId self) {
    return plan.names(self) ? List.of(self) : List.of();
  }

  /** The candidates without a preference for a zone. */
  public static List<NodeId> candidates(
      WritePlan plan, NodeId self, String fastest, Set<NodeId> reachable) {
    return candidates(plan, self, fastest, Set.of(), Reach.of(reachable));
  }

  /**
   * The reachable candidates, in the order in which they are tried:
   *
   * <ol>
   *   <li>the primary that answered the client's last read first: it is probably fast, and it
   *       stores what the client read (Dynamo §5)
   *   <li>this node, if it is a primary
   *   <li>the primaries in this node's zone, then the other primaries, in the order of the
   *       preference list
   *   <li>the late primaries, also if one of these rules names them
   *   <li>the fallbacks, in the same order
   * </ol>
   *
   * <p>A fallback therefore coordinates only if no primary is reachable or all of them failed. No
   * fallback is preferred, not even this node: reads ask the first reachable fallbacks for writes
   * that the primaries missed.
   *
   * <p>If no candidate is reachable, the suspected primaries are tried.
   *
   * @param fastest name of the node in the client's context; empty if there is none
   * @param sameZone primaries in this node's zone; empty without zones
   */
  public static List<NodeId> candidates(
      WritePlan plan, NodeId self, String fastest, Set<NodeId> sameZone, Reach reach) {
    if (needsFixedCoordinator(plan)) return fixed(plan, self, fastest, reach);
    List<NodeId> candidates = new ArrayList<>(plan.primaries().size() + plan.fallbacks().size());
    int first = 0;
    int nearest = 0;
    for (NodeId primary : plan.primaries()) {
      if (!isReachable(primary, self, reach)) continue;
      if (primary.value().equals(fastest)) {
        candidates.add(0, primary);
        first++;
        nearest++;
      } else if (primary.equals(self)) {
        candidates.add(first, primary);
        nearest++;
      } else if (sameZone.contains(primary)) {
        candidates.add(nearest++, primary);
      } else {
        candidates.add(primary);
      }
    }
    if (!reach.late().isEmpty()) candidates.sort(Comparator.comparing(reach.late()::contains));
    for (NodeId fallback : plan.fallbacks()) {
      if (isReachable(fallback, self, reach)) candidates.add(fallback);
    }
    return candidates.isEmpty()
        ? plan.primaries().stream().filter(reach::suspects).toList()
        : candidates;
  }

  /**
   * A browser can send an increment twice, to any nodes, and only the replica that has counted one
   * copy is sure to recognize the other. Such a request removes a flag with the name of its nonce.
   * Other clients send an increment once, so any node may coordinate it.
   */
  private static boolean needsFixedCoordinator(WritePlan plan) {
    return plan.identity().attempt() == WriteIdentity.Attempt.CORRECTED
        && plan.payload() instanceof DataTypeUpdate update
        && !update.isRepeatable()
        && OperationFormat.decode(update) instanceof Operation.UpdateMap map
        && map.removed()
            .contains(
                Field.of(Blob.utf8(Long.toHexString(plan.identity().nonce())), DataType.FLAG));
  }

  /** The choice depends only on the request and the ring, so it is the same for all copies. */
  private static List<NodeId> fixed(WritePlan plan, NodeId self, String fastest, Reach reach) {
    NodeId only =
        plan.primaries().stream()
            .filter(it -> it.value().equals(fastest))
            .findAny()
            .orElse(plan.primaries().get(0));
    return isReachable(only, self, reach) || reach.suspects(only) ? List.of(only) : List.of();
  }

  /** The reason for which a candidate is preferred, as text for the client. */
  public static String reason(
      WritePlan plan,
      NodeId self,
      String fastest,
      Set<NodeId> sameZone,
      Reach reach,
      NodeId candidate) {
    if (needsFixedCoordinator(plan)) return "the only primary that may count this increment";
    if (reach.suspects(candidate)) return "a suspected primary, because no other node is left";
    if (!plan.primaries().contains(candidate)) return "a fallback, because no primary is reachable";
    if (candidate.value().equals(fastest))
      return "the primary that responded first to the read of the context";
    if (candidate.equals(self)) return "this node is a primary";
    if (sameZone.contains(candidate)) return "the first primary in this node's zone";
    if (reach.isPrompt(candidate) && !Collections.disjoint(reach.late(), plan.primaries()))
      return "the first primary that is not late";
    return "the first reachable primary";
  }

  private static boolean isReachable(NodeId node, NodeId self, Reach reach) {
    return node.equals(self) || reach.contains(node);
  }
}
