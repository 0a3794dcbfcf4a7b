package io.gramme.simulation.conditions;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Rank;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.simulation.ForgedAccept;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Plants faults in the messages of conditional writes. Each stands for a simpler design. */
final class RoundFaults implements Observer {

  private record Place(NodeId node, Key key) {}

  private record Phase(NodeProcess coordinator, long request) {}

  private final World world;
  private final Map<Phase, Key> keys = new HashMap<>();

  /** The highest rank time that a coordinator has found for a key, and for each proposal. */
  private final Map<Place, HybridTime> found = new HashMap<>();

  private final Map<Dot, HybridTime> bases = new HashMap<>();
  private final Set<NodeId> joined = new HashSet<>();
  private final Set<Place> accepted = new HashSet<>();

  RoundFaults(World world) {
    this.world = world;
  }

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    if (command instanceof Prepare it && keys.put(new Phase(from, it.request()), it.key()) == null)
      found.put(new Place(from.id(), it.key()), HybridTime.ZERO);
    if (command instanceof Accept it)
      bases.putIfAbsent(it.proposal().dot(), found.get(new Place(from.id(), it.key())));
    network.run();
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (!(reply instanceof Promised it)) return reply;
    Key key = keys.get(new Phase(asker, it.request()));
    found.merge(new Place(asker.id(), key), it.siblings().rank().time(), HybridTime::latest);
    boolean isEmpty =
        world.has(PlantedFault.NEW_REPLICA_WITHOUT_RECORDS)
            && joined.contains(it.from())
            && !accepted.contains(new Place(it.from(), key));
    return isEmpty ? new Promised(it.request(), it.from(), Siblings.NONE, true, 0) : reply;
  }

  @Override
  public void onCommit(Ring before, Ring next) {
    for (NodeId id : next.participants()) if (!before.isMember(id)) joined.add(id);
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (command instanceof Prepare it) vnode.accept(forged(at, it));
    else if (command instanceof Accept it) accept(at, it, vnode);
    else vnode.accept(command);
  }

  private Prepare forged(NodeProcess at, Prepare it) {
    boolean isAlone = world.has(PlantedFault.REPLICAS_CHECK_ALONE);
    if (!isAlone && !world.has(PlantedFault.HORIZON_WITHOUT_FENCE)) return it;
    long stored = Proposals.ballotOf(at.machine.record(it.key()).siblings());
    return new Prepare(
        it.request(),
        it.partition(),
        it.stamp(),
        it.key(),
        isAlone && it.ballot() > stored ? 0 : it.ballot(),
        it.omitAboveBytes(),
        at.replica.horizon(it.partition()).packed(),
        it.deadlineMillis(),
        it.replyTo());
  }

  private void accept(NodeProcess at, Accept accept, Consumer<Command> vnode) {
    if (at.machine.votes()) accepted.add(new Place(at.id(), accept.key()));
    Version proposal = accept.proposal();
    if (world.has(PlantedFault.REPLICAS_CHECK_ALONE)
        && !at.machine.record(accept.key()).siblings().versions().stream()
            .allMatch(proposal::supersedes))
      accept.replyTo().tell(new Outbid(accept.request(), at.id(), Floor.NONE));
    else vnode.accept(forged(accept));
  }

  private Command forged(Accept accept) {
    var forged = new ForgedAccept(accept);
    Version proposal = accept.proposal();
    Rank rank = proposal.rank();
    return switch (world.scenario.planted) {
      case REPLICAS_CHECK_ALONE, RESERVATION_WITHOUT_FENCE -> withoutPromise(accept);
      case RANK_BY_TIME_OF_REQUEST -> forged.rankedByOwnTime();
      case RANK_WITHOUT_BALLOT ->
          forged.ranked(new Rank(rank.time(), 1 + rank.order() % 101 * 7_919 % 101));
      case NO_HORIZON -> forged.ranked(new Rank(bases.get(proposal.dot()), rank.order()));
      case BALLOT_COVERS_ALL_LOWER -> forged.withHeads(VersionVector.EMPTY);
      // No version has seen this write.
      case BALLOT_COVERS_NONE ->
          forged.withHeads(VersionVector.EMPTY.with(new Dot(1, 1), proposal.time()));
      default -> accept;
    };
  }

  private static Merge withoutPromise(Accept it) {
    return new Merge(
        it.request(),
        it.partition(),
        it.stamp(),
        it.key(),
        Siblings.of(it.proposal()),
        it.policy(),
        MergeCause.WRITE,
        Durability.SYNC,
        it.deadlineMillis(),
        it.replyTo());
  }
}
