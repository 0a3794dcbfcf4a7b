package io.gramme.simulation.conditions;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.World;
import io.gramme.storage.records.StoredCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Records what the rounds of conditional writes find and propose, and what replicas store. */
final class Rounds implements Observer {

  private record Place(NodeProcess coordinator, Key key) {}

  private record Phase(NodeProcess coordinator, long request) {}

  /** A {@code Prepare}, and what the replicas have responded. */
  private record Finding(KeyHistory history, List<Dot> reported) {}

  private final World world;
  private final Map<Key, KeyHistory> histories;
  private final Map<Phase, Finding> findings = new HashMap<>();
  private final Map<Place, Finding> latest = new HashMap<>();

  Rounds(World world, Map<Key, KeyHistory> histories) {
    this.world = world;
    this.histories = histories;
  }

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    if (command instanceof Prepare it && histories.containsKey(it.key()))
      latest.put(
          new Place(from, it.key()),
          findings.computeIfAbsent(
              new Phase(from, it.request()),
              any -> new Finding(histories.get(it.key()), new ArrayList<>())));
    if (command instanceof Accept it && histories.containsKey(it.key()))
      onProposal(from, it.proposal(), latest.get(new Place(from, it.key())));
    network.run();
  }

  private void onProposal(NodeProcess from, Version proposal, Finding finding) {
    KeyHistory history = finding.history();
    history.expire(from.machine.wallMillis());
    history.see(Siblings.of(proposal));
    history.authorOf(proposal.dot()).ifPresent(it -> it.reported.addAll(finding.reported()));
    world.note(
        history.key,
        () -> from.id() + " proposes " + history.text(proposal.dot()) + " at " + proposal.rank());
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (!(reply instanceof Promised it)) return reply;
    Finding finding = findings.get(new Phase(asker, it.request()));
    if (finding != null) finding.reported().addAll(finding.history().see(it.siblings()));
    return reply;
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (command instanceof Accept it && histories.containsKey(it.key()))
      histories.get(it.key()).arrives(it.proposal());
    if (command instanceof ReapTombstones reap) reap(at.machine, reap, vnode);
    else vnode.accept(command);
  }

  private void reap(Machine at, ReapTombstones reap, Consumer<Command> vnode) {
    Map<Key, Siblings> before = new LinkedHashMap<>();
    for (var entry : reap.entries())
      if (histories.containsKey(entry.key()))
        before.put(entry.key(), at.record(entry.key()).siblings());
    vnode.accept(reap);
    before.forEach((key, siblings) -> {
      KeyHistory history = histories.get(key);
      if (at.record(key).siblings().isEmpty()) history.reaped.addAll(history.see(siblings));
    });
  }

  @Override
  public void onStored(Machine at, StoredCopy copy, Durability durability) {
    KeyHistory history = histories.get(copy.key());
    if (history == null) return;
    history.see(copy.record().siblings());
    history.expire(at.wallMillis());
  }
}
