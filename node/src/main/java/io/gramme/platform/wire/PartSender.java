package io.gramme.platform.wire;

import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/**
 * The actor that sends a message in parts when it exceeds a frame of the transport. Merges can make
 * a record of any size, and its siblings must arrive together. The transport publishes each message
 * that it drops, so no protocol checks sizes. Such a message arrives after later ones, or never:
 * every protocol permits both. See docs/develop/decisions/0060.
 */
public final class PartSender extends AbstractBehavior<PartSender.Command> {

  /** The word in the transport's reason for a message above the frame size. */
  private static final String OVERSIZED = "oversized";

  public sealed interface Command {}

  /** Requests the part of an offered message that begins at this offset. */
  public record GetPart(long id, int offset, ActorRef<PartReceiver.Part> replyTo)
      implements Command, ControlMessage {}

  /** The peer has no room for an offered message. */
  public record Declined(long id) implements Command, ControlMessage {}

  private record MessageDropped(Dropped dropped) implements Command {}

  private record TimeoutPassed(long id) implements Command {}

  private record Outgoing(String description, byte[] bytes) {}

  public static Behavior<Command> create(PartLimits limits, NodeStats stats) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new PartSender(context, timers, limits, stats)));
  }

  private final TimerScheduler<Command> timers;
  private final PartLimits limits;
  private final NodeStats stats;
  private final Map<Long, Outgoing> outgoing = new HashMap<>();

  private PartSender(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      PartLimits limits,
      NodeStats stats) {
    super(context);
    this.timers = timers;
    this.limits = limits;
    this.stats = stats;
    ActorRef<Dropped> dropped = context.messageAdapter(Dropped.class, MessageDropped::new);
    context.getSystem().eventStream().tell(new EventStream.Subscribe<>(Dropped.class, dropped));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(GetPart.class, this::onGetPart)
        .onMessage(Declined.class, this::onDeclined)
        .onMessage(MessageDropped.class, this::onMessageDropped)
        .onMessage(TimeoutPassed.class, this::onTimeoutPassed)
        .build();
  }

  private Behavior<Command> onGetPart(GetPart get) {
    Outgoing message = outgoing.get(get.id());
    if (message == null || get.offset() < 0 || get.offset() >= message.bytes().length) return this;
    int end = get.offset() + Math.min(limits.partBytes(), message.bytes().length - get.offset());
    byte[] part = Arrays.copyOfRange(message.bytes(), get.offset(), end);
    get.replyTo().tell(new PartReceiver.Part(get.id(), get.offset(), part));
    if (end == message.bytes().length) outgoing.remove(get.id());
    else awaitPeer(get.id());
    return this;
  }

  private Behavior<Command> onDeclined(Declined declined) {
    return giveUp(declined.id(), "that node has no room for it. If this repeats, raise its memory");
  }

  private Behavior<Command> onMessageDropped(MessageDropped message) {
    if (!message.dropped().reason().contains(OVERSIZED)) return this;
    if (outgoingBytes() < limits.totalBytes() / 2) offer(message.dropped());
    else report(describe(message.dropped()), "others fill the memory for such messages");
    return this;
  }

  private Behavior<Command> onTimeoutPassed(TimeoutPassed timeout) {
    return giveUp(timeout.id(), "that node does not fetch it");
  }

  private Behavior<Command> giveUp(long id, String reason) {
    Outgoing message = outgoing.remove(id);
    if (message != null)
      report(message.description() + " of " + message.bytes().length + " bytes", reason);
    return this;
  }

  private long outgoingBytes() {
    return outgoing.values().stream().mapToLong(it -> it.bytes().length).sum();
  }

  /** The id is random, so that a receiver needs no other name for the messages of all peers. */
  private void offer(Dropped dropped) {
    Serialization serialization = SerializationExtension.get(getContext().getSystem());
    Serializer serializer = serialization.findSerializerFor(dropped.message());
    byte[] bytes = serialization.serialize(dropped.message()).get();
    long id = UUID.randomUUID().getLeastSignificantBits();
    outgoing.put(id, new Outgoing(describe(dropped), bytes));
    ActorRefResolver.get(getContext().getSystem())
        .resolveActorRef(dropped.recipient().path().address() + "/user/" + PartReceiver.PATH)
        .tell(
            new PartReceiver.Offer(
                id,
                bytes.length,
                serializer.identifier(),
                Serializers.manifestFor(serializer, dropped.message()),
                Adapter.toTyped(dropped.recipient()),
                getContext().getSelf()));
    awaitPeer(id);
  }

  private void awaitPeer(long id) {
    timers.startSingleTimer(new TimeoutPassed(id), limits.timeout());
  }

  private static String describe(Dropped dropped) {
    return dropped.message().getClass().getSimpleName()
        + " to "
        + dropped.recipient().path().address();
  }

  private void report(String message, String reason) {
    stats.count(Metric.MESSAGES_TOO_LARGE);
    getContext().getLog().warn("Dropped the large message {}: {}", message, reason);
  }
}
