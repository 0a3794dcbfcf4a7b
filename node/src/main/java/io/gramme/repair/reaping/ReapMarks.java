package io.gramme.repair.reaping;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.platform.wire.ControlMessage;
import java.util.Optional;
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

  /**
   * The numbers on the disk after {@link StoreMark}.
   *
   * @param ringEpoch the epoch of the member's ring after the write
   */
  public record MarkStored(long request, NodeId from, long stored, long agreed, long ringEpoch)
      implements ControlMessage {}

  /** The disk with the mark. */
  public interface Disk {
    /** Whether it was compared with the disks of the members. */
    boolean isCompared();

    /** Merges a mark into the stored one, and returns the result; empty after a disk error. */
    Optional<ReapMark> store(ReapMark higher);

    /** The epoch of this node's ring; never lower than in its responses to probes. */
    long ringEpoch();
  }

  private final NodeId self;
  private final Disk disk;

  public static Behavior<Command> create(NodeId self, Disk disk) {
    return Behaviors.setup(context -> new ReapMarks(context, self, disk));
  }

  private ReapMarks(ActorContext<Command> context, NodeId self, Disk disk) {
    super(context);
    this.self = self;
    this.disk = disk;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onMessage(StoreMark.class, this::onStoreMark).build();
  }

  /** Without a reply, the owner reaps nothing and tries again later. */
  private Behavior<Command> onStoreMark(StoreMark message) {
    // A higher mark would hide that the data is outdated.
    if (!disk.isCompared()) return this;
    disk.store(new ReapMark(message.stored(), message.agreed()))
        .map(it ->
            new MarkStored(message.request(), self, it.stored(), it.agreed(), disk.ringEpoch()))
        .ifPresent(message.replyTo()::tell);
    return this;
  }
}
