package io.gramme.simulation.scale;

import com.typesafe.config.Config;
import io.gramme.cluster.access.AccessKeeper;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.GossipMessage;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingGossip;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.SimulatedRingNode;
import io.gramme.config.NodeSettings;
import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.ShippedConfig;
import io.gramme.repair.transfer.SimulatedTransfers;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterHeartbeatSender;
import org.apache.pekko.cluster.Gossip;
import org.apache.pekko.cluster.GossipEnvelope;
import org.apache.pekko.cluster.GossipOverview;
import org.apache.pekko.cluster.GossipStatus;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.Reachability;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.VectorClock;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.util.Version;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The sizes of messages between nodes, from the serializers and the configuration of a node. The
 * transport adds its header.
 */
final class MessageSizes implements AutoCloseable {

  /** The length and the fixed header of a message of Artery. It compresses names after a while. */
  private static final int HEADER_BYTES = 4 + 28;

  /**
   * {@code GET /internal/self} with the headers of the HTTP client, and its response: measured at a
   * node, because another module writes them.
   */
  private static final int PROBE_BYTES = 130;

  private static final int PROBE_RESPONSE_BYTES = 720;

  private static final int SEEN_STEPS = 8;
  private static final long TIME = 1_700_000_000_000L;

  private final Config config = ShippedConfig.load();
  private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "gramme", config);
  private final Serialization serialization = SerializationExtension.get(system.classicSystem());
  private final Map<List<Integer>, Integer> gossipBytes = new HashMap<>();
  private final Map<List<Integer>, Integer> clusterBytes = new HashMap<>();
  private final UniqueAddress sender = new ClusterMembers(1).address(0);
  private final int heartbeat;
  private final int heartbeatResponse;
  private final int comparison;
  private final Map<SimulatedTransfers.Request, int[]> transfers;

  MessageSizes() {
    Address address = sender.address();
    heartbeat = of(new ClusterHeartbeatSender.Heartbeat(address, TIME, TIME));
    heartbeatResponse = of(new ClusterHeartbeatSender.HeartbeatRsp(sender, TIME, TIME));
    comparison =
        (of(new BucketKeeper.Compare(TIME, this.<BucketKeeper.Entries>ref("buckets")))
                + of(new AccessKeeper.Compare(TIME, this.<AccessKeeper.Entries>ref("access"))))
            / 2;
    NodeId node = new NodeId(SimulatedNode.name(0));
    ActorRef<VnodeProtocol.Reply> replies = ref("transfers/$a");
    transfers =
        Map.of(
            SimulatedTransfers.Request.FETCH,
            new int[] {
              of(new TransferProtocol.FetchRecords(7, 7, Blob.EMPTY, 1 << 20, 1, 3, TIME, replies)),
              of(new TransferProtocol.RecordPage(7, node, List.of(), Blob.EMPTY, true, 0, 0))
            },
            SimulatedTransfers.Request.COMPARE,
            new int[] {
              of(new TreeProtocol.GetRoots(7, 7, TIME, replies)),
              of(new TreeProtocol.Roots(7, node, new TreeMap<>(Map.of(3, TIME))))
            },
            SimulatedTransfers.Request.FENCE,
            new int[] {
              of(new TransferProtocol.Fence(7, 7, 9, TIME, replies)),
              of(new TransferProtocol.Fenced(7, node))
            });
  }

  private <T> ActorRef<T> ref(String name) {
    return ActorRefResolver.get(system).resolveActorRef(sender.address() + "/user/" + name);
  }

  private int of(Object message) {
    return HEADER_BYTES + serialization.serialize(message).get().length;
  }

  ClusterTimes clusterTimes() {
    return ClusterTimes.of(config);
  }

  TransferSettings transferSettings() {
    return NodeSettings.from(config).transfers();
  }

  int heartbeat() {
    return heartbeat;
  }

  int heartbeatResponse() {
    return heartbeatResponse;
  }

  /** The average of a comparison of bucket properties and one of users. */
  int comparison() {
    return comparison;
  }

  int probe() {
    return PROBE_BYTES;
  }

  int probeResponse() {
    return PROBE_RESPONSE_BYTES;
  }

  int request(SimulatedTransfers.Request request) {
    return transfers.get(request)[0];
  }

  int response(SimulatedTransfers.Request request) {
    return transfers.get(request)[1];
  }

  int introduction(NodeDescriptor node) {
    return of(new RingProtocol.Introduce(node, ref("ring-gossip/$a")));
  }

  int introductionReply(NodeId node) {
    return of(new RingProtocol.IntroductionReply(node, ""));
  }

  /** Messages with the same parts have about the same size. */
  int of(NodeId from, GossipMessage message) {
    RingDelta delta = message.delta();
    List<Integer> parts =
        List.of(
            delta.versions().isEmpty() ? 0 : System.identityHashCode(delta.versions().get(0)),
            delta.progress().isEmpty() ? 0 : System.identityHashCode(delta.progress()),
            delta.addresses().entries().isEmpty() ? 0 : System.identityHashCode(delta.addresses()),
            delta.staged().changes().isEmpty() ? 0 : System.identityHashCode(delta.staged()));
    return gossipBytes.computeIfAbsent(
        parts,
        key ->
            of(
                SimulatedRingNode.onWire(
                    from, message, this.<RingGossip.Command>ref(RingGossip.PATH))));
  }

  /** Pekko's comparison of two nodes, when each member has changed the cluster once. */
  int status(int members) {
    return clusterBytes.computeIfAbsent(
        List.of(members), key -> of(new GossipStatus(sender, clock(members), new byte[20])));
  }

  private static VectorClock clock(int members) {
    VectorClock clock = Gossip.empty().version();
    for (int i = 0; i < members; i++)
      clock = clock.$colon$plus(VectorClock.Node$.MODULE$.apply("member " + i));
    return clock;
  }

  /** The whole state of Pekko's cluster. */
  int gossip(int members, int seen, int records) {
    int step = Math.max(1, members / SEEN_STEPS);
    List<Integer> key = List.of(members, seen / step * step, Integer.highestOneBit(records));
    return clusterBytes.computeIfAbsent(key, each -> of(wholeGossip(members, seen, records)));
  }

  private GossipEnvelope wholeGossip(int members, int seen, int records) {
    ClusterMembers all = new ClusterMembers(members);
    Gossip gossip = Gossip.empty();
    for (int i = 0; i < members; i++) {
      var roles =
          CollectionConverters.asScala(
                  List.of("node-" + SimulatedNode.name(i), "inc-" + (i + 1), "dc-default"))
              .<String>toSet();
      gossip =
          gossip.$colon$plus(
              new Member(all.address(i), i, MemberStatus.up(), roles, Version.Zero()));
    }
    Reachability reachability = Reachability.empty();
    for (int i = 0; i < records; i++)
      reachability =
          reachability.unreachable(
              all.address(i % members), all.address((i + 1 + i / members) % members));
    var seenBy =
        CollectionConverters.asScala(IntStream.range(0, seen).mapToObj(all::address).toList())
            .<UniqueAddress>toSet();
    return GossipEnvelope.apply(
        sender,
        sender,
        new Gossip(
            gossip.members(),
            new GossipOverview(seenBy, reachability),
            clock(members),
            gossip.tombstones()));
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
