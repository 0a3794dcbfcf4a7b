package io.gramme.simulation.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.Writers;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.World;
import java.util.HashMap;
import java.util.Map;

/**
 * In some histories, one node receives no writers, so that its proposals cut them off as those of
 * version 0.4.0 do. It also plants the faults that concern writers.
 */
final class WriterFaults implements Observer {
  private final World world;
  private final boolean cutsWriters;
  private final Map<NodeProcess, Map<Key, Accept>> lastProposals = new HashMap<>();

  WriterFaults(World world) {
    this.world = world;
    cutsWriters = world.scenario.seed % 3 == 0;
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (!(reply instanceof Promised it) || Ballots.ballotOf(it.siblings()) == 0) return reply;
    Writers genuine = Ballots.writersOf(it.siblings());
    Writers writers = genuine;
    if (cutsWriters && asker.machine == world.members.all().get(0)) writers = Writers.NONE;
    else if (world.has(PlantedFault.WRITERS_WITHOUT_FLOOR))
      writers = new Writers(genuine.last(), 0);
    if (writers.equals(genuine)) return reply;
    Version changed = Ballots.withWriters(Ballots.current(it.siblings()).orElseThrow(), writers);
    return new Promised(
        it.request(), it.from(), Siblings.of(changed), it.isVoted(), it.omittedBytes());
  }

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    if (world.has(PlantedFault.OWN_ENTRY_WITHOUT_VOTE)
        && command instanceof Accept accept
        && completesOwnProposal(from, accept))
      accept.replyTo().tell(new VnodeProtocol.Stored(accept.request(), to));
    else network.run();
  }

  private boolean completesOwnProposal(NodeProcess from, Accept accept) {
    Map<Key, Accept> last = lastProposals.computeIfAbsent(from, any -> new HashMap<>());
    if (Ballots.revisionOf(accept.proposal()) == accept.ballot()) {
      last.put(accept.key(), accept);
      return false;
    }
    Accept own = last.get(accept.key());
    // The low bits of a number are those of the request, without its phase.
    return own != null
        && (int) own.request() == (int) accept.request()
        && Ballots.writersOf(Siblings.of(accept.proposal())).last().entries().stream()
            .anyMatch(it -> it.counter() == own.ballot());
  }
}
