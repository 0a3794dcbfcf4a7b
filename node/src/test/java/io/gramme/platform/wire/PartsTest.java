package io.gramme.platform.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two actor systems with the configuration of a node, and so with its frame size. */
@Tag("cluster")
class PartsTest {

  private static final int LARGE = 10 << 20;
  private static final PartLimits LIMITS = new PartLimits(1 << 20, 15 << 20, Duration.ofMinutes(1));
  private static final PartLimits IMPATIENT =
      new PartLimits(1 << 20, 15 << 20, Duration.ofMillis(50));

  @AutoClose("shutdownTestKit")
  private final ActorTestKit here = ActorTestKit.create("gramme", ShippedConfig.load());

  @AutoClose("shutdownTestKit")
  private final ActorTestKit there = ActorTestKit.create("gramme", ShippedConfig.load());

  private final NodeStats stats = new NodeStats(0);
  private final TestProbe<NamesListed> recipient = there.createTestProbe();
  private final ActorRef<NamesListed> peer =
      ActorRefResolver.get(here.system())
          .resolveActorRef(
              ActorRefResolver.get(there.system()).toSerializationFormat(recipient.getRef()));

  @Test
  void deliversMessagesAboveFrameSizeAndDropsOneAboveMemoryOfPeer() {
    startSender(LIMITS);
    there.spawn(PartReceiver.create(LIMITS), PartReceiver.PATH);

    peer.tell(message(2 * LARGE));
    awaitDropped(1);
    for (int bytes : List.of(LARGE, LARGE + 1)) {
      peer.tell(message(bytes));
      recipient.expectMessage(message(bytes));
    }

    assertThat(stats.total(Metric.MESSAGES_TOO_LARGE)).isEqualTo(1);
  }

  @Test
  void dropsAllMessagesWhenPeerFetchesNoParts() {
    startSender(IMPATIENT);
    NamesListed large = message(LARGE);

    for (int i = 0; i < 2; i++) peer.tell(large);
    peer.tell(message(1));

    recipient.expectMessage(message(1));
    awaitDropped(2);
  }

  @Test
  void deliversMessageOnceWhenOfferAndPartsAreRepeated() {
    var receiver = there.spawn(PartReceiver.create(LIMITS));
    for (NamesListed message : List.of(message(50), message(60))) {
      Serializer serializer = SerializationExtension.get(there.system()).findSerializerFor(message);
      byte[] bytes = serializer.toBinary(message);
      long id = bytes.length;
      var offer =
          new PartReceiver.Offer(
              id,
              bytes.length,
              serializer.identifier(),
              Serializers.manifestFor(serializer, message),
              recipient.getRef().unsafeUpcast(),
              there.system().ignoreRef());
      var first = new PartReceiver.Part(id, 0, Arrays.copyOf(bytes, 10));
      var last = new PartReceiver.Part(id, 10, Arrays.copyOfRange(bytes, 10, bytes.length));

      List.of(offer, last, first, first, offer, last, last).forEach(receiver::tell);

      recipient.expectMessage(message);
    }
  }

  @Test
  void releasesRoomWhenSenderIsSilent() {
    var receiver = there.spawn(PartReceiver.create(IMPATIENT));
    TestProbe<PartSender.Command> sender = there.createTestProbe();
    for (long id = 0, accepted = 0; accepted < 2; id++) {
      receiver.tell(
          new PartReceiver.Offer(id, LARGE, 0, "", there.system().ignoreRef(), sender.getRef()));
      if (sender.receiveMessage() instanceof PartSender.GetPart) accepted++;
      assertThat(id).as("declined offers").isLessThan(1_000_000);
    }
  }

  /** The event stream handles subscriptions in order, so the sender has one when the probe has. */
  private void startSender(PartLimits limits) {
    TestProbe<String> started = here.createTestProbe();
    here.spawn(
        Behaviors.<PartSender.Command>setup(context -> {
          var sender = Behavior.start(PartSender.create(limits, stats), context);
          context
              .getSystem()
              .eventStream()
              .tell(new EventStream.Subscribe<>(String.class, started.getRef()));
          context.getSystem().eventStream().tell(new EventStream.Publish<>("subscribed"));
          return sender;
        }));
    started.receiveMessage();
  }

  private void awaitDropped(int count) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> stats.total(Metric.MESSAGES_TOO_LARGE) == count);
  }

  private static NamesListed message(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return new NamesListed(1, new NodeId("ann"), List.of(Blob.wrap(bytes)), Blob.EMPTY, true, true);
  }
}
