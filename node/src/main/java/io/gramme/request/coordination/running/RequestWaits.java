package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.SlowRequest;
import io.gramme.platform.stats.SlowRequest.Step;
import io.gramme.platform.stats.SlowRequests;
import io.gramme.platform.stats.Wait;
import java.util.ArrayList;
import java.util.List;

/**
 * Records for which node one request waits. The request's actor creates it when it begins, and it
 * allocates nothing more unless the request is slow.
 */
final class RequestWaits {

  private final NodeId self;
  private final long startNanos;
  private final long begunNanos = System.nanoTime();

  /** The node of the first step after the mailbox, if that step has ended. */
  private NodeId first;

  private long firstEndNanos = begunNanos;

  /** The node for which the request waits now. */
  private NodeId awaited;

  /**
   * @param self this node
   * @param startNanos arrival of the request, as {@link System#nanoTime}
   */
  RequestWaits(NodeId self, long startNanos) {
    this.self = self;
    this.startNanos = startNanos;
    first = self;
    awaited = self;
  }

  /** The response of a node, or its absence, decides what happens next. */
  void awaited(NodeId node) {
    awaited = node;
  }

  /** The first step has ended: the version was created, or the replica timeout has passed. */
  void endFirstStep(NodeId node) {
    first = node;
    firstEndNanos = System.nanoTime();
  }

  /** The client receives its response. */
  void end(SlowRequests slow, String operation, String type, boolean isRefused) {
    long now = System.nanoTime();
    if (!slow.isSlow(now - startNanos)) return;
    List<Step> steps = new ArrayList<>(3);
    steps.add(new Step(Wait.MAILBOX, "", begunNanos));
    if (firstEndNanos != begunNanos) steps.add(step(first, firstEndNanos));
    steps.add(step(awaited, now));
    slow.add(new SlowRequest(operation, type, isRefused, startNanos, steps));
  }

  private Step step(NodeId node, long endNanos) {
    return node.equals(self)
        ? new Step(Wait.MAILBOX, "", endNanos)
        : new Step(Wait.PEER, node.value(), endNanos);
  }
}
