package io.gramme.service.bulk;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.Reach;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Collects the responses of a quorum for each part of a request. It asks only as many primaries as
 * the quorum needs, and the next one when one fails or is overdue. Each input returns the messages
 * to send. The round changes in place, because a request has hundreds of inputs. Not thread-safe.
 */
final class BulkRound {

  /**
   * The replicas of a key or a range.
   *
   * @param candidates primaries, in the order of preference
   * @param required the number of responses, at least 1
   */
  record Quorum(List<NodeId> candidates, int required) {}

  /** The effect: a node receives the command of a part. */
  record Ask(int part, NodeId node) {}

  private final List<Part> parts = new ArrayList<>();
  private int open;

  BulkRound(List<Quorum> quorums, Reach reach) {
    for (Quorum quorum : quorums) parts.add(new Part(parts.size(), quorum, reach));
    open = parts.size();
  }

  List<Ask> begin() {
    List<Ask> asks = new ArrayList<>();
    for (Part part : parts) part.advance(asks);
    return asks;
  }

  /** Only the first response of an asked node has an effect. */
  List<Ask> onReply(int number, Reply reply) {
    Part part = parts.get(number);
    if (!part.awaited.remove(reply.from())) return List.of();
    if (counts(reply)) part.responses.add(reply);
    List<Ask> asks = new ArrayList<>(0);
    part.advance(asks);
    return asks;
  }

  /** A "not found" of an unverified replica says nothing. */
  private static boolean counts(Reply reply) {
    return reply instanceof KeyRead read
        ? read.isVerified() || !read.siblings().isEmpty()
        : reply instanceof RangeRead || reply instanceof SliceRead;
  }

  /** A node is suspected or down. */
  List<Ask> onLost(NodeId node) {
    List<Ask> asks = new ArrayList<>();
    for (Part part : parts)
      if (part.unasked.remove(node) || part.awaited.remove(node)) part.advance(asks);
    return asks;
  }

  /** Each open part asks all its other candidates. The first responses still count. */
  List<Ask> onOverdue() {
    List<Ask> asks = new ArrayList<>();
    for (Part part : parts) while (!part.unasked.isEmpty()) part.askNext(asks);
    return asks;
  }

  void onDeadline() {
    open = 0;
  }

  boolean isFinished() {
    return open == 0;
  }

  /** For each part, the responses of its quorum; none if it has no quorum. */
  List<List<Reply>> responses() {
    return parts.stream().map(it -> it.hasQuorum() ? it.responses : List.<Reply>of()).toList();
  }

  /** After its end, a part has no candidates left, so later inputs do not reach it. */
  private final class Part {
    private final int number;
    private final int required;
    private final Deque<NodeId> unasked = new ArrayDeque<>(4);
    private final List<NodeId> awaited = new ArrayList<>(3);
    private final List<Reply> responses = new ArrayList<>(3);

    Part(int number, Quorum quorum, Reach reach) {
      this.number = number;
      this.required = quorum.required();
      for (NodeId node : quorum.candidates()) if (reach.isPrompt(node)) unasked.add(node);
      for (NodeId node : quorum.candidates())
        if (reach.contains(node) && !reach.isPrompt(node)) unasked.add(node);
    }

    boolean hasQuorum() {
      return responses.size() == required;
    }

    void advance(List<Ask> asks) {
      if (hasQuorum() || responses.size() + awaited.size() + unasked.size() < required) {
        awaited.clear();
        unasked.clear();
        open--;
      } else while (responses.size() + awaited.size() < required) askNext(asks);
    }

    void askNext(List<Ask> asks) {
      NodeId next = unasked.remove();
      awaited.add(next);
      asks.add(new Ask(number, next));
    }
  }
}
