package io.gramme.simulation.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Stage;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Messages;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sees each {@code Prepare} and {@code Accept} and their responses, and leads them past the {@link
 * Ambush}. A consistent request must send nothing else.
 */
final class Phases implements Observer {

  private record Ballot(Key key, long number) {}

  private record Phase(NodeProcess coordinator, long request) {}

  private final World world;
  private final Ambush ambush;
  private final Map<Phase, Command> commands = new HashMap<>();
  private final Map<Ballot, Version> proposals = new HashMap<>();
  private Optional<String> ambiguousBallot = Optional.empty();

  Phases(World world, Ambush ambush) {
    this.world = world;
    this.ambush = ambush;
  }

  /** Paxos depends on one proposal per ballot, but a second one seldom reaches a client. */
  Optional<String> ambiguousBallot() {
    return ambiguousBallot;
  }

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    boolean isOrdinary =
        command instanceof VnodeProtocol.Get get && isOurs(get.key())
            || command instanceof VnodeProtocol.CreateVersion create && isOurs(create.key())
            || command instanceof VnodeProtocol.Merge merge && isOurs(merge.key());
    if (isOrdinary) throw unexpected();
    boolean isPhase =
        command instanceof Prepare prepare && isOurs(prepare.key())
            || command instanceof Accept accept && isOurs(accept.key());
    if (!isPhase) {
      network.run();
      return;
    }
    commands.put(new Phase(from, command.request()), command);
    if (command instanceof Accept accept) onProposal(from, accept);
    ambush.onSending(from, to, command, network);
  }

  @Override
  public void serveHints(
      NodeProcess at, HintProtocol.Command command, Consumer<HintProtocol.Command> hints) {
    if (command instanceof HintProtocol.StoreHint store && isOurs(store.key())
        || command instanceof HintProtocol.GetHints get && isOurs(get.key())) throw unexpected();
    hints.accept(command);
  }

  private void onProposal(NodeProcess from, Accept accept) {
    if (from.machine.ring().stage(accept.partition()) == Stage.JOINT)
      world.count(ConsensusEvent.JOINT_PROPOSALS, 1);
    Version proposal = accept.proposal();
    Version first = proposals.putIfAbsent(new Ballot(accept.key(), accept.ballot()), proposal);
    if (first != null
        && !first.equals(proposal)
        && ambiguousBallot.isEmpty()
        && !world.members.haveLostMajority())
      ambiguousBallot = Optional.of("ballot " + accept.ballot() + " has two proposals");
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply genuine) {
    boolean mayBeOfPhase =
        genuine instanceof Promised
            || genuine instanceof Outbid
            || genuine instanceof Stored
            || genuine instanceof Refused;
    Command command = mayBeOfPhase ? commands.get(new Phase(asker, genuine.request())) : null;
    if (command == null) return genuine;
    Machine replica = world.members.get(genuine.from());
    Reply reply =
        genuine instanceof Promised it && command instanceof Prepare prepare
            ? falsified(replica, prepare, it, asker.machine)
            : genuine;
    Key key = command instanceof Accept accept ? accept.key() : ((Prepare) command).key();
    world.note(key, () -> replica.id + " responds to " + asker.id() + ": " + text(reply));
    if (reply instanceof Outbid) world.count(ConsensusEvent.OUTBID_BALLOTS, 1);
    if (reply instanceof Refused it && it.why() == Reason.RING_CHANGED)
      world.count(ConsensusEvent.FENCED_BALLOTS, 1);
    if (reply instanceof Promised it && !it.isVoted())
      world.count(ConsensusEvent.REPORTED_COPIES, 1);
    if (reply instanceof Promised || reply instanceof Stored)
      replica.process().ifPresent(it -> ambush.onGranted(it, command));
    return reply;
  }

  @Override
  public void onEnrolled(Machine machine) {
    ambush.onVoting(machine);
  }

  /** The response to a {@code Prepare}, as a planted fault changes it. */
  private Reply falsified(
      Machine replica, Prepare prepare, Promised promised, Machine coordinator) {
    Siblings siblings = promised.siblings();
    boolean isVoted = promised.isVoted() || world.has(PlantedFault.COPY_COUNTS_AS_VOTE);
    if (world.has(PlantedFault.VOTE_REPORTED_BEFORE_SYNC)) {
      LocalRecord record = replica.record(prepare.key());
      isVoted |=
          record.isVote(replica.permitId())
              && Ballots.ballotOf(record.siblings()) == Ballots.ballotOf(siblings);
    }
    if (world.has(PlantedFault.EXPIRY_WITHOUT_VOTE))
      siblings = siblings.asOf(coordinator.wallMillis());
    return new Promised(
        promised.request(), promised.from(), siblings, isVoted, promised.omittedBytes());
  }

  private static String text(Reply reply) {
    if (reply instanceof Promised it)
      return Messages.proposal(it.siblings()) + (it.isVoted() ? ", voted" : ", not voted");
    if (reply instanceof Outbid it) return "outbid by " + it.floor().ballot();
    return reply instanceof Refused it ? it.why().name() : "stored";
  }

  private static boolean isOurs(Key key) {
    return key.bucket().equals(ConsistentClients.BUCKET);
  }

  private static ViolationException unexpected() {
    return new ViolationException("a consistent request takes the way of an ordinary one");
  }
}
