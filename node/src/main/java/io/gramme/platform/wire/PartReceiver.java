package io.gramme.platform.wire;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.serialization.SerializationExtension;
import scala.util.Try;

/**
 * The actor that fetches the parts of a message from a {@link PartSender}, and delivers the whole
 * message on this node. It requests one part at a time, after it has reserved the room for all.
 */
public final class PartReceiver extends AbstractBehavior<PartReceiver.Command> {

  /** The name by which other nodes reach the actor. */
  public static final String PATH = "parts";

  public sealed interface Command {}

  /**
   * Announces a message.
   *
   * @param bytes size of the serialized message
   * @param serializer identifier of the serializer that reads it
   * @param recipient the actor for the message, of any protocol
   */
  public record Offer(
      long id,
      int bytes,
      int serializer,
      String manifest,
      ActorRef<Void> recipient,
      ActorRef<PartSender.Command> replyTo)
      implements Command, ControlMessage {}

  /** The bytes of a message from an offset. A late or repeated part has no effect. */
  public record Part(long id, int offset, byte[] bytes) implements Command, ControlMessage {}

  private record TimeoutPassed(long id) implements Command {}

  private record Incoming(Offer offer, ByteBuffer buffer) {}

  public static Behavior<Command> create(PartLimits limits) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new PartReceiver(context, timers, limits)));
  }

  private final TimerScheduler<Command> timers;
  private final PartLimits limits;
  private final Map<Long, Incoming> incoming = new HashMap<>();

  private PartReceiver(
      ActorContext<Command> context, TimerScheduler<Command> timers, PartLimits limits) {
    super(context);
    this.timers = timers;
    this.limits = limits;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Offer.class, this::onOffer)
        .onMessage(Part.class, this::onPart)
        .onMessage(TimeoutPassed.class, this::onTimeoutPassed)
        .build();
  }

  private Behavior<Command> onOffer(Offer offer) {
    if (incoming.containsKey(offer.id())) return this;
    long reserved = incoming.values().stream().mapToLong(it -> it.offer().bytes()).sum();
    if (offer.bytes() < 1 || reserved + offer.bytes() > limits.totalBytes()) {
      offer.replyTo().tell(new PartSender.Declined(offer.id()));
      return this;
    }
    incoming.put(offer.id(), new Incoming(offer, ByteBuffer.allocate(offer.bytes())));
    request(offer, 0);
    return this;
  }

  private Behavior<Command> onPart(Part part) {
    Incoming message = incoming.get(part.id());
    if (message == null) return this;
    ByteBuffer buffer = message.buffer();
    if (part.offset() != buffer.position() || part.bytes().length > buffer.remaining()) return this;
    if (buffer.put(part.bytes()).hasRemaining()) request(message.offer(), buffer.position());
    else deliver(incoming.remove(part.id()));
    return this;
  }

  private Behavior<Command> onTimeoutPassed(TimeoutPassed timeout) {
    incoming.remove(timeout.id());
    return this;
  }

  private void request(Offer offer, int offset) {
    offer
        .replyTo()
        .tell(new PartSender.GetPart(offer.id(), offset, getContext().getSelf().narrow()));
    timers.startSingleTimer(new TimeoutPassed(offer.id()), limits.timeout());
  }

  private void deliver(Incoming message) {
    Offer offer = message.offer();
    Try<Object> decoded =
        SerializationExtension.get(getContext().getSystem())
            .deserialize(message.buffer().array(), offer.serializer(), offer.manifest());
    if (decoded.isSuccess()) offer.recipient().unsafeUpcast().tell(decoded.get());
    else
      getContext()
          .getLog()
          .warn(
              "Dropped a large message that is unreadable: {}", decoded.failed().get().toString());
  }
}
