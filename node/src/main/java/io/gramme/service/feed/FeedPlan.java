package io.gramme.service.feed;

import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.Set;

/**
 * The state of a node at the start of a page.
 *
 * @param feed the id of the bucket's feed, which is new each time the feed is turned on
 * @param nVal the bucket's number of replicas
 * @param reachable the nodes that may respond, including this one
 * @param silent the nodes for which a page does not wait, because their last response is overdue
 * @param replicaTimeout time after which a page continues without a member
 * @param reapDelay the shortest time for which the replicas keep a tombstone that all have synced
 */
public record FeedPlan(
    FeedRing ring,
    long feed,
    int nVal,
    Set<NodeId> reachable,
    Set<NodeId> silent,
    Duration replicaTimeout,
    Duration reapDelay) {

  public FeedPlan {
    reachable = Set.copyOf(reachable);
    silent = Set.copyOf(silent);
  }
}
