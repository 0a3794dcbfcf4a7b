package io.gramme.replica.vnode.protocol;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.platform.wire.Outbox;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Several messages of {@link VnodeProtocol} in one frame: those of reads and writes of clients.
 *
 * <p>A coordinator sends batches only to a peer that reports this format. Only commands of a batch,
 * and searches of several partitions, receive their responses in batches. A version without batches
 * sends neither, and therefore receives none.
 */
public final class BatchProtocol {

  /** The size of a message without key and siblings, with the address of the longest host name. */
  private static final long MAX_BYTES_BESIDE_CONTENT = 512;

  private static final long ALONE = Outbox.MAX_BATCH_BYTES + 1;

  /** Commands for any partitions. Each vnode performs its own in this order. */
  public record CommandBatch(List<Command> commands) implements VnodeProtocol.Input, WireMessage {

    public CommandBatch {
      commands = List.copyOf(commands);
    }
  }

  /**
   * Responses to commands of batches, or to one search. It goes to their {@code replyTo}, which
   * must accept it.
   */
  public record ReplyBatch(List<Reply> replies) implements WireMessage {

    public ReplyBatch {
      replies = List.copyOf(replies);
    }
  }

  private BatchProtocol() {}

  /** Sends the commands of one moment to the vnodes of a peer as a batch. */
  public static Consumer<Command> batchingCommands(ActorRef<Command> vnodes, Executor executor) {
    return batching(vnodes.unsafeUpcast(), executor, CommandBatch::new);
  }

  /** Sends the responses of one moment as a batch. */
  public static Consumer<Reply> batchingReplies(ActorRef<Reply> replyTo, Executor executor) {
    return batching(replyTo.unsafeUpcast(), executor, ReplyBatch::new);
  }

  private static <M> Consumer<M> batching(
      ActorRef<Object> recipient, Executor executor, Function<List<M>, WireMessage> batch) {
    return new Outbox<M>(
            executor,
            BatchProtocol::maxBytes,
            all -> recipient.tell(all.size() == 1 ? all.get(0) : batch.apply(all)))
        ::add;
  }

  /** The size that a message does not exceed in a batch; more than a batch if it travels alone. */
  public static long maxBytes(Object message) {
    if (message instanceof Get get) return MAX_BYTES_BESIDE_CONTENT + bytesOf(get.key());
    if (message instanceof Merge merge)
      return MAX_BYTES_BESIDE_CONTENT + bytesOf(merge.key()) + merge.siblings().maxEncodedBytes();
    if (message instanceof KeyRead read)
      return MAX_BYTES_BESIDE_CONTENT + read.siblings().maxEncodedBytes();
    boolean isSmall =
        message instanceof Stored || message instanceof DigestRead || message instanceof Refused;
    return isSmall ? MAX_BYTES_BESIDE_CONTENT : maxBytesOfVote(message);
  }

  private static long maxBytesOfVote(Object message) {
    if (message instanceof Prepare prepare)
      return MAX_BYTES_BESIDE_CONTENT + bytesOf(prepare.key());
    if (message instanceof Accept accept)
      return MAX_BYTES_BESIDE_CONTENT
          + bytesOf(accept.key())
          + Siblings.of(accept.proposal()).maxEncodedBytes();
    if (message instanceof Promised promised)
      return MAX_BYTES_BESIDE_CONTENT + promised.siblings().maxEncodedBytes();
    return message instanceof Outbid ? MAX_BYTES_BESIDE_CONTENT : ALONE;
  }

  private static long bytesOf(Key key) {
    return (long) key.bucket().type().length() + key.bucket().name().size() + key.name().size();
  }
}
