package io.gramme.simulation.conditions;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Disturbs the rounds of conditional writes. A ring forwards them to one node, so duels and failed
 * proposals would otherwise be rare.
 */
final class Ambush implements Observer {

  private static final int MAX_HOLD_MILLIS = 600;

  private final World world;
  private final RandomSource random;
  private final Theme theme;
  private final Set<Bucket> buckets;
  private final int lostAcceptsPerMille;
  private final int lostCopiesPerMille;
  private final int heldPhasesPerMille;
  private final Set<Machine> holders = new HashSet<>();
  private long lastPhase;
  private long heldUntilMillis;

  Ambush(World world, Theme theme, Set<Bucket> buckets) {
    this.world = world;
    this.random = world.random.split();
    this.theme = theme;
    this.buckets = buckets;
    lostAcceptsPerMille = theme == Theme.MOVES ? 0 : random.any(List.of(0, 200, 500));
    lostCopiesPerMille =
        switch (theme) {
          case ANYTHING, MOVES, HORIZONS -> 0;
          case MISSED_WRITES -> 850;
          default -> random.any(List.of(0, 100, 500));
        };
    // In a mixed history, the checks of other kinds know nothing of a distrust.
    heldPhasesPerMille =
        switch (theme) {
          case ANYTHING, MOVES -> 0;
          case MISSED_WRITES, HORIZONS -> 400;
          default -> random.any(List.of(100, 400));
        };
  }

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    if (world.hasFaults() && command instanceof Accept it && isOurs(it.key())) {
      if (it.request() != lastPhase) onProposal(from.machine);
      lastPhase = it.request();
      if (random.chance(lostAcceptsPerMille)) return;
      world.timeline.after(Math.max(0, heldUntilMillis - world.now()), network);
    } else {
      network.run();
    }
  }

  /** While a proposal waits, the other nodes take its coordinator for down and run rounds too. */
  private void onProposal(Machine coordinator) {
    if (theme == Theme.CRASHES && world.now() < heldUntilMillis && !holders.contains(coordinator)) {
      // The first proposal arrives first, at replicas that have promised the second one.
      holders.add(coordinator);
      heldUntilMillis += 100;
      for (Machine each : world.members.all())
        if (!holders.contains(each)) world.timeline.after(0, () -> each.crash(true, 1));
    } else if (random.chance(heldPhasesPerMille)) {
      int millis = random.between(1, MAX_HOLD_MILLIS);
      heldUntilMillis = world.now() + millis;
      holders.clear();
      holders.add(coordinator);
      for (Machine each : world.members.all())
        each.deliver(it -> it.peers.distrust(coordinator.id, millis));
    } else if (theme != Theme.CRASHES) {
      heldUntilMillis = 0;
    }
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (!world.hasFaults() || !isLost(at, command)) vnode.accept(command);
    if (theme == Theme.HORIZONS && command instanceof Accept it && random.chance(300))
      vnode.accept(raisingHorizon(it));
  }

  /** It stands for the reaping of another key, whose round reaches only one replica. */
  private Prepare raisingHorizon(Accept after) {
    long millis = world.trueMillis() - world.scenario.tombstoneGrace.toMillis();
    return new Prepare(
        0,
        after.partition(),
        after.stamp(),
        new Key(after.key().bucket(), Blob.utf8("other")),
        after.ballot() + 1,
        0,
        HybridTime.ofMillis(millis).packed(),
        after.deadlineMillis(),
        new ReplyTo<>(reply -> {}));
  }

  private boolean isLost(NodeProcess at, Command command) {
    if (theme == Theme.MOVES && at.machine.ring().rank(command.partition(), at.id()) == 1)
      return command instanceof Accept
          || command instanceof Merge it && it.cause() == MergeCause.READ_REPAIR;
    if (command instanceof Merge it) return isOurs(it.key()) && random.chance(lostCopiesPerMille);
    return command instanceof ReapTombstones && theme == Theme.REAPING && random.chance(400);
  }

  private boolean isOurs(Key key) {
    return buckets.contains(key.bucket());
  }
}
