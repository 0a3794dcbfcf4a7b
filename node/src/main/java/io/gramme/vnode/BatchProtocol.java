package io.gramme.vnode;

import io.gramme.vnode.VnodeProtocol.Command;
import io.gramme.vnode.VnodeProtocol.Reply;
import io.gramme.wire.WireMessage;
import java.util.List;

/**
 * Several reads and writes, or their responses, in one frame. Only earlier versions send batches.
 * This version reads them, and responds to each command alone.
 */
public interface BatchProtocol {

  /** Commands for any partitions. Each vnode performs its own in this order. */
  record CommandBatch(List<Command> commands) implements VnodeProtocol.Input, WireMessage {

    public CommandBatch {
      commands = List.copyOf(commands);
    }
  }

  /** Responses to commands with the same {@code replyTo}. */
  record ReplyBatch(List<Reply> replies) implements WireMessage {

    public ReplyBatch {
      replies = List.copyOf(replies);
    }
  }
}
