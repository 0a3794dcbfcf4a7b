package io.gramme.replica.vnode;

import com.google.common.collect.Lists;
import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Hands the parts of a bundle to their vnodes, and joins the responses. The parts run in waves of
 * at most {@link #MAX_WAVE} commands, and each wave waits for the responses of the previous one.
 * The command of a client therefore never waits for a whole bundle, at a vnode or at the disk. If a
 * vnode fails, the bundle has no response. Thread-safe.
 */
public final class RunningBundle {

  static final int MAX_WAVE = 64;

  private record Part(Consumer<Command> vnode, List<Command> commands) {}

  private final Bundle bundle;
  private final Queue<Part> parts = new ArrayDeque<>();
  private final List<Reply> replies = new ArrayList<>();
  private int awaited;
  private long recordBytes;

  private RunningBundle(Bundle bundle, IntFunction<Consumer<Command>> vnodes) {
    this.bundle = bundle;
    Map<Integer, List<Command>> byPartition = new LinkedHashMap<>();
    for (Command command : bundle.commands())
      byPartition.computeIfAbsent(command.partition(), any -> new ArrayList<>()).add(command);
    byPartition.forEach(
        (partition, commands) -> {
          for (List<Command> some : Lists.partition(commands, MAX_WAVE))
            parts.add(new Part(vnodes.apply(partition), some));
        });
  }

  /**
   * @param vnodes returns the mailbox of a partition; only this thread calls it
   */
  public static void begin(Bundle bundle, IntFunction<Consumer<Command>> vnodes) {
    new RunningBundle(bundle, vnodes).startWave();
  }

  private synchronized void startWave() {
    while (!parts.isEmpty() && awaited + parts.element().commands().size() <= MAX_WAVE) {
      Part part = parts.remove();
      awaited += part.commands().size();
      part.vnode().accept(new PerformPart(part.commands(), this::onReply));
    }
  }

  private synchronized void onReply(Reply reply) {
    long bytes = reply instanceof KeyRead read ? read.siblings().maxEncodedBytes() : 0;
    if (recordBytes + bytes > BundleProtocol.MAX_BYTES) {
      replies.add(new Refused(reply.request(), reply.from(), Reason.ANSWER_TOO_LARGE));
    } else {
      recordBytes += bytes;
      replies.add(reply);
    }
    if (--awaited > 0) return;
    if (parts.isEmpty()) bundle.answer(reply.from(), replies);
    else startWave();
  }
}
