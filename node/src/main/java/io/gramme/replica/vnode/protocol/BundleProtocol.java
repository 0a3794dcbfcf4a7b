package io.gramme.replica.vnode.protocol;

import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.Outbox;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A <i>bundle</i> has the reads or merges that one bulk request sends to one node. They travel as
 * one message, and so do their responses, unless a vnode is late. A replica decides about each
 * command as if it came alone. Part of the {@link VnodeProtocol}.
 */
public interface BundleProtocol {

  /** The size of the commands of a bundle, and that of the records in its response: 1 MiB. */
  int MAX_BYTES = 1 << 20;

  /** Commands for any partitions. The response is {@link BundleAnswered}. */
  record Bundle(List<Command> commands) implements VnodeProtocol.Input, WireMessage {

    public Bundle {
      commands = List.copyOf(commands);
      if (commands.isEmpty()) throw new IllegalArgumentException("a bundle without commands");
      for (Command command : commands)
        if (!(command instanceof Get || command instanceof Merge))
          throw new IllegalArgumentException("a bundle with other commands than reads and merges");
    }

    /** Whether a command is a small read or merge. */
    public static boolean suits(Command command) {
      return (command instanceof Get || command instanceof Merge)
          && BatchProtocol.maxBytes(command) <= Outbox.MAX_BATCH_BYTES;
    }

    /** The number that the response repeats. */
    public long request() {
      return commands.get(0).request();
    }

    public void answer(NodeId from, List<Reply> replies) {
      commands.get(0).replyTo().tell(new BundleAnswered(request(), from, replies));
    }
  }

  /**
   * Responses to the commands of a bundle. Each command has its own in exactly one such message.
   * Every version that sends bundles counts them singly, so it accepts several messages.
   *
   * @param replies at least one, in any order
   */
  record BundleAnswered(long request, NodeId from, List<Reply> replies) implements Reply {

    public BundleAnswered {
      replies = List.copyOf(replies);
    }

    /** The responses to single commands in any response. */
    public static List<Reply> unpack(Reply reply) {
      return reply instanceof BundleAnswered all ? all.replies() : List.of(reply);
    }
  }

  /**
   * Commands of a bundle that one vnode performs in one turn. It stays inside the node.
   *
   * @param commands at least one, all for one partition
   * @param replies receives the response to each, on any thread
   */
  record PerformPart(List<Command> commands, Consumer<Reply> replies) implements Command {

    @Override
    public long request() {
      return commands.get(0).request();
    }

    @Override
    public int partition() {
      return commands.get(0).partition();
    }

    @Override
    public long deadlineMillis() {
      return commands.get(0).deadlineMillis();
    }

    @Override
    public ActorRef<Reply> replyTo() {
      return commands.get(0).replyTo();
    }
  }
}
