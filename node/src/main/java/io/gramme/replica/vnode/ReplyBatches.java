package io.gramme.replica.vnode;

import io.gramme.replica.vnode.protocol.BatchProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Collects the responses to the commands of batches, in one child actor for each recipient. Only
 * the parent's thread calls it.
 */
final class ReplyBatches {

  private final ActorContext<?> parent;
  private final int maxRecipients;

  /** The recipient that was used last is the last entry. */
  private final Map<ActorRef<Reply>, ActorRef<Reply>> collectors =
      new LinkedHashMap<>(16, 0.75f, true);

  /**
   * @param maxRecipients each start of a peer is a new recipient. At the limit, the collector with
   *     the longest idle time stops
   */
  ReplyBatches(ActorContext<?> parent, int maxRecipients) {
    this.parent = parent;
    this.maxRecipients = maxRecipients;
  }

  /** The same command, whose response can share a frame with others. */
  Command collecting(Command command) {
    if (command instanceof Get get) return get.withReplyTo(collectorFor(get.replyTo()));
    if (command instanceof Merge merge) return merge.withReplyTo(collectorFor(merge.replyTo()));
    if (command instanceof Prepare prepare)
      return prepare.withReplyTo(collectorFor(prepare.replyTo()));
    if (command instanceof Accept accept) return accept.withReplyTo(collectorFor(accept.replyTo()));
    return command;
  }

  private ActorRef<Reply> collectorFor(ActorRef<Reply> recipient) {
    ActorRef<Reply> known = collectors.get(recipient);
    if (known != null) return known;
    if (collectors.size() >= maxRecipients) stopOldest();
    Consumer<Reply> outbox = BatchProtocol.batchingReplies(recipient, parent.getExecutionContext());
    ActorRef<Reply> collector =
        parent.spawnAnonymous(
            Behaviors.receiveMessage(reply -> {
              outbox.accept(reply);
              return Behaviors.same();
            }));
    collectors.put(recipient, collector);
    return collector;
  }

  private void stopOldest() {
    Iterator<ActorRef<Reply>> oldest = collectors.values().iterator();
    parent.stop(oldest.next());
    oldest.remove();
  }
}
