package io.gramme.repair.reaping;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.platform.wire.ControlMessage;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The actor that stores this node's {@link ReapMark}. The owner of a partition requests a new mark
 * before it reaps tombstones. The actor writes to disk and needs a dispatcher for blocking calls.
 */
public final class ReapMarks extends AbstractBehavior<ReapMarks.Command> {

  /** The name of the actor, by which peers find it. */
  public static final String PATH = "reap-marks";

  public sealed interface Command {}

  /** Stores each number that is higher than the one on disk. */
  public record StoreMark(long request, long stored, long agreed, ActorRef<MarkStored> replyTo)
      implements Command, ControlMessage {}

  /** The numbers on the disk after {@link StoreMark}. */
  public record MarkStored(long request, NodeId from, long stored, long agreed)
      implements ControlMessage {}

  private final NodeId self;
  private final Function<ReapMark, Optional<ReapMark>> store;

  /**
   * @param store merges a mark into the stored one and returns the result; empty while the node
   *     must not take part in reaping, or after a disk error
   */
  public static Behavior<Command> create(
      NodeId self, Function<ReapMark, Optional<ReapMark>> store) {
    return Behaviors.setup(context -> new ReapMarks(context, self, store));
  }

  private ReapMarks(
      ActorContext<Command> context, NodeId self, Function<ReapMark, Optional<ReapMark>> store) {
    super(context);
    this.self = self;
    this.store = store;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onMessage(StoreMark.class, this::onStoreMark).build();
  }

  /** Without a reply, the owner reaps nothing and tries again later. */
  private Behavior<Command> onStoreMark(StoreMark message) {
    store
        .apply(new ReapMark(message.stored(), message.agreed()))
        .ifPresent(
            mark ->
                message
                    .replyTo()
                    .tell(new MarkStored(message.request(), self, mark.stored(), mark.agreed())));
    return this;
  }
}
