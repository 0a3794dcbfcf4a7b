package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.address;
import static io.gramme.cluster.ringstate.Nodes.first;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Member;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import io.gramme.platform.wire.ShippedConfig;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The journalled ring state. Every later version must read it. */
class EncodedRingDeltaTest {

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          "pages",
          ConfigFactory.parseString("pekko { loglevel = OFF }")
              .withFallback(ShippedConfig.controlMessages()));

  private static final Serialization SERIALIZATION = SerializationExtension.get(KIT.system());
  private static final int JACKSON_CBOR = 33;
  private static final String MANIFEST = "io.gramme.membership.RingPage";

  /** A ring state with data in every part. */
  private static RingState fullState() {
    RingState state = founded(ANN, BOB, CAT);
    Member big = Member.of(ANN).withCapacity(200);
    RingDelta version =
        RingDelta.about(state.root())
            .with(
                first(ANN, BOB, CAT)
                    .next(BOB, 77, List.of(big, Member.of(BOB)), RingProgress.none(state.root())));
    state = state.merge(version);
    StagedChanges staged =
        state
            .staged()
            .with(new Change.Replace(BOB, Member.of(CAT).inZone("east")), 5, ANN)
            .withdrawn(6, BOB)
            .with(new Change.Join(big), 7, ANN)
            .with(new Change.Zone(BOB, "west"), 8, BOB);
    return state.merge(
        RingDelta.about(state.root())
            .with(state.ring().orElseThrow().progress().with(3, ANN, TransferProgress.READY))
            .with(staged)
            .with(AddressBook.EMPTY.with(ANN, address(ANN, 1L << 33))));
  }

  @Test
  void bytesAreStableAcrossReleases() throws IOException {
    EncodedRingDelta encoded = EncodedRingDelta.of(fullState().history());
    assertThat(HexFormat.of().formatHex(SERIALIZATION.serialize(encoded).get()))
        .isEqualTo(HexFormat.of().formatHex(golden("ring-page-2.cbor")));
    assertThat(manifest(encoded)).isEqualTo(MANIFEST);
  }

  @Test
  void readsJournalledState() throws IOException {
    EncodedRingDelta encoded = (EncodedRingDelta) read("ring-page-2.cbor", MANIFEST);
    assertThat(RingState.BLANK.merge(encoded.decoded())).isEqualTo(fullState());
  }

  /**
   * The file has the fields of format 2, which released versions read, and one that they ignore.
   */
  @Test
  void bytesWithFeaturesOfNodesAreStable() throws IOException {
    MemberSupport.Entry entry = new MemberSupport.Entry(1L << 33, Set.of("access", "later"));
    RingState state = fullState();
    state =
        state.merge(
            RingDelta.about(state.root())
                .with(new MemberSupport(new TreeMap<>(Map.of(BOB, entry)))));
    byte[] bytes = SERIALIZATION.serialize(EncodedRingDelta.of(state.history())).get();
    assertThat(bytes).isEqualTo(golden("ring-page-2-support.cbor"));
    EncodedRingDelta encoded = (EncodedRingDelta) read("ring-page-2-support.cbor", MANIFEST);
    assertThat(encoded.format()).isEqualTo(2);
    assertThat(RingState.BLANK.merge(encoded.decoded())).isEqualTo(state);
  }

  /** An event of the first journal format, which only has a ring version. */
  @Test
  void readsEventsOfFirstJournalFormat() throws IOException {
    Object event = read("ring-adopted-1.cbor", "io.gramme.membership.RingKeeper$Adopted");
    assertThat(event).isInstanceOf(EncodedRingDelta.class);
    RingState state = RingState.BLANK.merge(((EncodedRingDelta) event).decoded());
    assertThat(state.versions()).containsExactly(first(ANN, BOB));
    assertThat(state.root()).isEqualTo(first(ANN, BOB).id());
  }

  @Test
  void rejectsLaterFormat() {
    EncodedRingDelta encoded = EncodedRingDelta.of(fullState().everything());
    EncodedRingDelta later =
        new EncodedRingDelta(
            EncodedRingDelta.FORMAT + 1,
            encoded.root(),
            encoded.versions(),
            encoded.progress(),
            encoded.addresses(),
            encoded.staged(),
            encoded.support(),
            "");
    assertThatThrownBy(later::decoded)
        .isInstanceOf(MalformedBytesException.class)
        .hasMessageContaining("use the version that wrote it");
  }

  private static Object read(String name, String manifest) throws IOException {
    return SERIALIZATION.deserialize(golden(name), JACKSON_CBOR, manifest).get();
  }

  private static String manifest(EncodedRingDelta encoded) {
    return Serializers.manifestFor(SERIALIZATION.findSerializerFor(encoded), encoded);
  }

  private static byte[] golden(String name) throws IOException {
    try (InputStream in = EncodedRingDeltaTest.class.getResourceAsStream("/golden/" + name)) {
      return in == null ? new byte[0] : in.readAllBytes();
    }
  }
}
