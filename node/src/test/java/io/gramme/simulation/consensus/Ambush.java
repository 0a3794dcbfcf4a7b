package io.gramme.simulation.consensus;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.simulation.Event;
import io.gramme.simulation.Fault;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.util.List;
import java.util.Optional;

/**
 * Injects faults at the worst moments of a round, which random times almost never meet.
 *
 * <p>A <i>trap</i> lets one phase of a coordinator reach a victim, and holds its other messages,
 * also those to its own replica. The victim responds and then loses its memory or its disk. When it
 * votes again, the other nodes take the coordinator for down and run rounds of their own. Then the
 * held messages arrive.
 */
final class Ambush {

  /**
   * @param request number of the phase that reaches the victim
   * @param endMillis when the held messages continue
   */
  private record Trap(Machine coordinator, Machine victim, long request, long endMillis) {}

  /** The time after a trap in which the clients see its consequences. */
  private static final int AFTERMATH_MILLIS = 2_000;

  private final ConsistentClients clients;
  private final World world;
  private final RandomSource random;
  private final Theme theme;
  private final Stranding stranding;

  /** Lost proposals leave many values at a minority. */
  private final int lostAcceptsPerMille;

  private Optional<Trap> trap = Optional.empty();
  private long lastPhase;
  private boolean hasStruck;

  Ambush(ConsistentClients clients) {
    this.clients = clients;
    this.world = clients.world;
    this.random = world.random;
    this.theme = clients.theme;
    this.stranding = new Stranding(clients);
    this.lostAcceptsPerMille = theme == Theme.DUELS ? 500 : random.any(List.of(0, 0, 300));
  }

  /** Sends a message of a phase now, later or never. */
  void onSending(NodeProcess from, NodeId to, Command command, Runnable send) {
    if (!world.hasFaults()) {
      send.run();
      return;
    }
    if (command.request() != lastPhase) onPhase(from, command);
    lastPhase = command.request();
    Optional<Trap> holding =
        trap.filter(it -> it.coordinator() == from.machine && world.now() < it.endMillis());
    if (holding.isPresent()) hold(holding.get(), to, command, send);
    else if (!(command instanceof Accept && random.chance(lostAcceptsPerMille))) send.run();
  }

  /** A replica has sent a promise, a record or a vote. */
  void onGranted(NodeProcess replica, Command command) {
    if (!world.hasFaults()) return;
    if (theme == Theme.CRASH_BEFORE_SYNC) {
      if (command instanceof Prepare && replica.replica.isSyncing() && random.chance(400))
        world.timeline.after(0, () -> crashAndRead(replica.machine));
    } else if (trap.filter(it -> it.victim() == replica.machine).isPresent()
        && trap.get().request() == command.request()
        && !hasStruck) {
      hasStruck = true;
      world.timeline.after(0, () -> strike(replica.machine));
    }
  }

  /** A replica has enrolled. */
  void onVoting(Machine machine) {
    trap.filter(it -> it.victim() == machine && hasStruck).ifPresent(this::exclude);
  }

  private void onPhase(NodeProcess from, Command command) {
    if (world.scenario.faults.contains(Fault.PAUSE) && random.chance(20))
      from.enqueue(() -> from.pause(random.between(2_500, 11_000)));
    if (theme == Theme.STRANDED_PROPOSALS && command instanceof Accept)
      stranding.onAccept(from.machine);
    boolean isFree = trap.filter(it -> world.now() < it.endMillis() + AFTERMATH_MILLIS).isEmpty();
    if (!isFree || !isTarget(command) || !random.chance(400)) return;
    List<Machine> others =
        from.machine.ring().replicaNodes(command.partition(), world.scenario.replicas).stream()
            .map(world.members::get)
            .filter(it -> it != from.machine && it.votes())
            .toList();
    if (others.isEmpty()) return;
    long endMillis = world.now() + holdMillis();
    trap = Optional.of(new Trap(from.machine, random.any(others), command.request(), endMillis));
    hasStruck = false;
    world.count(Event.AMBUSHES, from.id());
  }

  private boolean isTarget(Command command) {
    boolean asksForPromise = command instanceof Prepare prepare && prepare.ballot() > 0;
    return switch (theme) {
      case CRASH_AFTER_RESPONSE -> asksForPromise || command instanceof Accept;
      case DISK_LOST_AFTER_PROMISE -> asksForPromise && world.members.tolerateLoss();
      case DISK_LOST_AFTER_VOTE -> command instanceof Accept && world.members.tolerateLoss();
      default -> false;
    };
  }

  /** Until shortly before the end of the phase, or until the victim has enrolled. */
  private int holdMillis() {
    return switch (theme) {
      case DISK_LOST_AFTER_PROMISE -> random.between(6_500, 9_500);
      case DISK_LOST_AFTER_VOTE -> random.chance(750) ? random.between(1_000, 2_900) : 7_000;
      default -> random.between(20, 1_500);
    };
  }

  /** A promise of the victim must complete a majority, so the coordinator's own one passes. */
  private void hold(Trap holding, NodeId to, Command command, Runnable send) {
    boolean isOwn = to.equals(holding.coordinator().id);
    boolean passes = to.equals(holding.victim().id) || isOwn && command instanceof Prepare;
    if (passes && command.request() == holding.request()) send.run();
    else if (isOwn || random.chance(300))
      world.timeline.after(holding.endMillis() - world.now(), send);
  }

  private void strike(Machine victim) {
    if (theme == Theme.CRASH_AFTER_RESPONSE) {
      crash(victim);
    } else if (world.members.tolerateLoss()) {
      random
          .<Runnable>any(List.of(victim.disks::wipe, victim.disks::damage, victim.disks::restore))
          .run();
      clients.quietUntilMillis = trap.orElseThrow().endMillis();
    }
    world.timeline.after(
        10,
        () -> {
          if (theme == Theme.CRASH_AFTER_RESPONSE || victim.mayVote()) onVoting(victim);
        });
  }

  private void crash(Machine victim) {
    victim.crash(random.chance(800), random.between(1, 5));
  }

  private void crashAndRead(Machine victim) {
    crash(victim);
    clients.readAt(victim, 30);
  }

  private void exclude(Trap set) {
    long millis = set.endMillis() + AFTERMATH_MILLIS - world.now();
    clients.quietUntilMillis = 0;
    for (Machine each : world.members.all())
      each.deliver(it -> it.peers.distrust(set.coordinator().id, millis));
    for (long afterEnd : List.of(100, 600))
      clients.readAt(set.victim(), millis - AFTERMATH_MILLIS + afterEnd);
  }
}
