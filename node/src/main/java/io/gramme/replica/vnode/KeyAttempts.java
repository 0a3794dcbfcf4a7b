package io.gramme.replica.vnode;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.FailingKeys.Failure;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the requests for single keys in one pass of background work, and finds those that fail
 * because of their key. A full disk or queue is no such failure. Not thread-safe.
 */
public final class KeyAttempts {

  /** Further open requests are not followed. A large record travels alone, so it finds room. */
  private static final int MAX_OPEN = 256;

  private final Map<Long, Failure> open = new LinkedHashMap<>();

  /** Such a refusal can end the pass before the other responses arrive. */
  private boolean hasFaultOfNode;

  public void onSent(long request, Key key, NodeId to) {
    if (open.size() < MAX_OPEN) open.putIfAbsent(request, new Failure(key, to, false));
  }

  public void onReply(Reply reply) {
    if (isRefusal(reply, Reason.RECORD_DAMAGED))
      open.computeIfPresent(
          reply.request(), (request, it) -> new Failure(it.key(), it.node(), true));
    else if (!isRefusal(reply, Reason.DEADLINE_PASSED)) {
      hasFaultOfNode |= reply instanceof Refused;
      open.remove(reply.request());
    }
  }

  /** Ends the pass, and returns its failures in the order of their requests. */
  public List<Failure> end() {
    List<Failure> failures =
        open.values().stream().filter(it -> it.isDamaged() || !hasFaultOfNode).distinct().toList();
    hasFaultOfNode = false;
    open.clear();
    return failures;
  }

  private static boolean isRefusal(Reply reply, Reason why) {
    return reply instanceof Refused refused && refused.why() == why;
  }
}
