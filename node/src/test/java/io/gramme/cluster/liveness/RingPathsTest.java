package io.gramme.cluster.liveness;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Sends messages through Pekko's transport to the address that a probe has returned earlier. */
class RingPathsTest {

  private static final RingIdentity RELEASED = founded(ANN, BOB).identity();
  private static final RingIdentity OURS = RELEASED.foundedBy(List.of("ours"));
  private static final RingIdentity THEIRS = RELEASED.foundedBy(List.of("theirs"));
  private static final int START_ID = 7;
  private static final Config REMOTE =
      ConfigFactory.parseString(
              """
              pekko {
                actor.provider = remote
                loglevel = OFF
                remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                remote.artery.advanced.compression.actor-refs.advertisement-interval = 50ms
              }
              """)
          .withFallback(
              ConfigFactory.parseResources("gramme-node.conf")
                  .withOnlyPath("pekko.remote.artery.advanced.compression"));

  @AutoClose("shutdownTestKit")
  private final ActorTestKit sender = ActorTestKit.create("gramme", REMOTE);

  private final TestProbe<String> received = sender.createTestProbe();
  private final NodeRefs<String> refs = NodeRefs.ofPeers("inbox", sender.system());

  @AutoClose("terminate")
  private final ActorSystem<RingIdentity> receiver =
      ActorSystem.create(guardian(), "gramme", REMOTE);

  @Test
  void deliversNothingToNodeOfAnotherRing() {
    open(RingIdentity.NONE);
    open(THEIRS);
    refs.on(BOB, afterAnswer(OURS)).tell("key");
    refs.forGossip(BOB, afterAnswer(OURS)).tell("gossip");
    refs.on(BOB, afterAnswer(RingIdentity.NONE)).tell("hint for an empty member");
    NodeStart start = new NodeStart(BOB, 2);
    PeerTable reported = table().reported(start, START_ID, address());
    refs.all(peers(reported)).get(BOB).tell("key for a member of the Pekko cluster");

    refs.at(address()).tell("last");
    received.expectMessage("last");
  }

  /** All starts have the same count, and the ring has not switched to format 6. */
  @Test
  void deliversNoDataToAnotherStartAtSameAddress() {
    open(OURS);
    refs.on(BOB, peers(answered(OURS, START_ID - 2))).tell("key for the last start");
    PeerTable reported = table().reported(new NodeStart(BOB, 1), START_ID + 2, address());
    refs.on(BOB, peers(reported)).tell("key for a member of the Pekko cluster");

    refs.on(BOB, afterAnswer(OURS)).tell("key");
    received.expectMessage("key");
  }

  @Test
  void namesNoStartOfLastRelease() {
    Peers peers = peers(answered(OURS, NodeStart.NO_ID));

    assertThat(peers.peer(BOB)).map(Peers.Peer::paths).contains(RingPaths.of(OURS));
  }

  @Test
  void deliversDataToEmptyMemberOnceItHasTheRing() {
    open(RingIdentity.NONE);
    Peers peers = afterAnswer(RingIdentity.NONE);
    refs.on(BOB, peers).tell("early key");
    refs.forGossip(BOB, peers).tell("gossip");
    received.expectMessage("gossip");

    open(OURS);
    refs.on(BOB, peers).tell("key");
    received.expectMessage("key");
    refs.on(BOB, afterAnswer(RELEASED)).tell("without founders");
    received.expectMessage("without founders");
  }

  /** The early messages span many intervals in which Pekko could compress their path. */
  @Test
  void deliversDataAfterManyMessagesHaveArrivedBeforeTheRing() {
    open(RingIdentity.NONE);
    Peers peers = afterAnswer(RingIdentity.NONE);
    for (int i = 0; i < 50; i++) {
      refs.on(BOB, peers).tell("early key");
      refs.forGossip(BOB, peers).tell("gossip");
      received.expectMessage("gossip");
      received.expectNoMessage(Duration.ofMillis(10));
    }

    open(OURS);
    refs.on(BOB, peers).tell("key");

    received.expectMessage("key");
  }

  private Behavior<RingIdentity> guardian() {
    return Behaviors.setup(context -> {
      context.spawn(
          Behaviors.monitor(String.class, received.getRef(), Behaviors.ignore()), "inbox");
      return Behaviors.receiveMessage(ring -> {
        NodeRefs.openPaths(ring, START_ID, context);
        received.getRef().tell("open");
        return Behaviors.same();
      });
    });
  }

  private void open(RingIdentity ring) {
    receiver.tell(ring);
    received.expectMessage("open");
  }

  private String address() {
    return receiver.address().toString();
  }

  private Peers afterAnswer(RingIdentity ring) {
    return peers(answered(ring, START_ID));
  }

  private PeerTable answered(RingIdentity ring, int startId) {
    var answer =
        new ProbeAnswer(
            BOB,
            1,
            address(),
            "",
            0,
            "bob:1",
            "disk",
            1,
            ring,
            FormatVersions.OURS,
            BuildVersion.OURS.number(),
            Set.of(),
            ReapMark.NEW,
            false,
            0,
            startId);
    return table().answered(new Probed(BOB, "bob:1", answer), 0);
  }

  private static PeerTable table() {
    return PeerTable.NONE.withEndpoints(
        new PeerEndpoints(OURS, 1, 2, Map.of(BOB, "bob:1"), Map.of(), true));
  }

  private static Peers peers(PeerTable table) {
    return table.peers(entry -> ClusterReport.ANSWERS, 0);
  }
}
