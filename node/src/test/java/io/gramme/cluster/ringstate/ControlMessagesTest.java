package io.gramme.cluster.ringstate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import io.gramme.cluster.access.AccessEntry;
import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.buckets.BucketKeeper.Adopted;
import io.gramme.cluster.buckets.BucketKeeper.Compare;
import io.gramme.cluster.buckets.BucketKeeper.Entries;
import io.gramme.cluster.buckets.BucketKeeper.EntriesStored;
import io.gramme.cluster.buckets.PlacedEntry;
import io.gramme.cluster.ringstate.RingGossip.GetPlanInputs;
import io.gramme.cluster.ringstate.RingGossip.Gossip;
import io.gramme.cluster.ringstate.RingGossip.PlanInputsReply;
import io.gramme.cluster.ringstate.RingProtocol.Introduce;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.cluster.ringstate.RingProtocol.ProposeVersion;
import io.gramme.cluster.ringstate.RingProtocol.VersionDecided;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.ControlMessage;
import io.gramme.platform.wire.Implementations;
import io.gramme.platform.wire.PartReceiver;
import io.gramme.platform.wire.PartSender;
import io.gramme.platform.wire.ShippedConfig;
import io.gramme.repair.reaping.ReapMarks.MarkStored;
import io.gramme.repair.reaping.ReapMarks.StoreMark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Serializes every control message with the configuration of a node. */
class ControlMessagesTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  @BeforeAll
  static void startKit() {
    kit = ActorTestKit.create("control", ShippedConfig.load());
  }

  @Test
  void readsBackEveryControlMessage() throws Exception {
    List<ControlMessage> all =
        List.of(
            new Compare(-1, kit.<Entries>createTestProbe().getRef()),
            new Compare(-1, kit.<Entries>createTestProbe().getRef(), true, false),
            new AccessKeeper.Compare(
                -1, kit.<AccessKeeper.Entries>createTestProbe().getRef(), false, true),
            new EntriesStored(BOB, 3),
            new Entries(List.of(), ANN, 1),
            new Adopted(List.of()),
            new AccessKeeper.Compare(-1, kit.<AccessKeeper.Entries>createTestProbe().getRef()),
            new AccessKeeper.EntriesStored(BOB, 3),
            new GetPlanInputs(kit.<PlanInputsReply>createTestProbe().getRef()),
            new Introduce(
                Nodes.descriptor(ANN, 1L << 40), kit.<IntroductionReply>createTestProbe().getRef()),
            new IntroductionReply(BOB, "no"),
            new VersionDecided("no"),
            new PartReceiver.Offer(
                -1,
                9,
                33,
                "m",
                kit.<Void>createTestProbe().getRef(),
                kit.<PartSender.Command>createTestProbe().getRef()),
            new PartSender.GetPart(-1, 8, kit.<PartReceiver.Part>createTestProbe().getRef()),
            new PartSender.Declined(-1),
            new StoreMark(7, 1L << 40, 2, kit.<MarkStored>createTestProbe().getRef()),
            new MarkStored(7, BOB, 1L << 40, 2, 3));
    for (ControlMessage message : all) {
      assertThat(kit.serializationTestKit().<Object>verifySerialization(message, true))
          .isEqualTo(message);
    }
    Map<String, Object> values =
        Map.of(
            "n_val",
            3,
            "allow_mult",
            true,
            "note",
            "ä",
            "list",
            List.of(1, "x"),
            "map",
            Map.of("mod", "m"),
            "big",
            1L << 40);
    PlacedEntry placed =
        new PlacedEntry("default", new byte[] {0, -1}, 9, "ann", values, List.of(0L, 1L << 60));
    Entries entries = wired(new Entries(List.of(placed), ANN, 2));
    assertThat(entries.entries().get(0)).usingRecursiveComparison().isEqualTo(placed);
    Adopted adopted = wired(new Adopted(List.of(placed)));
    assertThat(adopted.entries().get(0)).usingRecursiveComparison().isEqualTo(placed);
    List<AccessEntry> access = List.of(new AccessEntry("shop", "any", new byte[] {0, -1}));
    AccessKeeper.Entries users = new AccessKeeper.Entries(access, ANN, 2);
    assertThat(wired(users)).usingRecursiveComparison().isEqualTo(users);
    AccessKeeper.Adopted stored = new AccessKeeper.Adopted(access);
    assertThat(wired(stored)).usingRecursiveComparison().isEqualTo(stored);
    EncodedRingDelta encoded = EncodedRingDelta.of(Nodes.founded(ANN, BOB).everything());
    assertThat(wired(encoded)).usingRecursiveComparison().isEqualTo(encoded);
    var proposal =
        new ProposeVersion(
            Nodes.descriptor(ANN, 1),
            encoded,
            1L << 40,
            kit.<VersionDecided>createTestProbe().getRef());
    assertThat(wired(proposal)).usingRecursiveComparison().isEqualTo(proposal);
    Gossip gossip =
        new Gossip(
            ANN,
            Nodes.founded(ANN).digest(),
            encoded,
            3,
            kit.<RingGossip.Command>createTestProbe().getRef());
    assertThat(wired(gossip)).usingRecursiveComparison().isEqualTo(gossip);
    PlanInputsReply inputs =
        new PlanInputsReply(
            ANN,
            RingDigest.BLANK,
            encoded,
            new StorageReport(new TreeMap<>(Map.of(3, 1L << 40)), 7, 9));
    assertThat(wired(inputs)).usingRecursiveComparison().isEqualTo(inputs);
    var part = new PartReceiver.Part(-1, 8, new byte[] {0, -1});
    assertThat(wired(part)).usingRecursiveComparison().isEqualTo(part);
    assertThat(Implementations.of(ControlMessage.class))
        .containsExactlyInAnyOrder(
            Compare.class.getName(),
            EntriesStored.class.getName(),
            Entries.class.getName(),
            Adopted.class.getName(),
            AccessKeeper.Compare.class.getName(),
            AccessKeeper.EntriesStored.class.getName(),
            AccessKeeper.Entries.class.getName(),
            AccessKeeper.Adopted.class.getName(),
            EncodedRingDelta.class.getName(),
            Gossip.class.getName(),
            GetPlanInputs.class.getName(),
            PlanInputsReply.class.getName(),
            Introduce.class.getName(),
            ProposeVersion.class.getName(),
            VersionDecided.class.getName(),
            IntroductionReply.class.getName(),
            PartReceiver.Offer.class.getName(),
            PartReceiver.Part.class.getName(),
            PartSender.GetPart.class.getName(),
            PartSender.Declined.class.getName(),
            StoreMark.class.getName(),
            MarkStored.class.getName());
  }

  /** {@link MarkStored} up to version 0.3.0. */
  record ReleasedMarkStored(long request, NodeId from, long stored, long agreed) {}

  @Test
  void exchangesStoredMarksWithReleasedNodes() throws Exception {
    var ours = new MarkStored(7, BOB, 5, 4, 3);
    var theirs = new ReleasedMarkStored(7, BOB, 5, 4);
    var mapper =
        JacksonObjectMapperProvider.get(kit.system())
            .getOrCreate("jackson-cbor", Optional.of(new CBORFactory()));
    assertThat(mapper.readValue(mapper.writeValueAsBytes(ours), ReleasedMarkStored.class))
        .isEqualTo(theirs);
    assertThat(mapper.readValue(mapper.writeValueAsBytes(theirs), MarkStored.class))
        .isEqualTo(new MarkStored(7, BOB, 5, 4, 0));
  }

  /** Such a name stopped a released node from starting again. */
  @Test
  void readsLongestStoredName() {
    Map<String, Object> values = Map.of("\u4e2d".repeat(21_000), 1);
    Adopted adopted =
        wired(
            new Adopted(
                List.of(new PlacedEntry("default", new byte[] {1}, 9, "ann", values, List.of()))));
    assertThat(adopted.entries().get(0).values()).isEqualTo(values);
  }

  private <T> T wired(T message) {
    return kit.serializationTestKit().verifySerialization(message, false);
  }
}
