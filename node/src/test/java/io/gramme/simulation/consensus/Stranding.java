package io.gramme.simulation.consensus;

import io.gramme.simulation.Event;
import io.gramme.simulation.Machine;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.util.Optional;

/**
 * Leaves two proposals at one replica each. It cuts off a coordinator as it sends {@code Accept},
 * and then the next one in its place. Repair copies the first proposal, a client reads, and then
 * the higher ballot returns.
 */
final class Stranding {

  private static final int MAX_CUT_MILLIS = 2_500;

  private final ConsistentClients clients;
  private final World world;
  private final RandomSource random;
  private Optional<Machine> first = Optional.empty();
  private long restUntilMillis;

  Stranding(ConsistentClients clients) {
    this.clients = clients;
    this.world = clients.world;
    this.random = world.random;
  }

  void onAccept(Machine coordinator) {
    if (first.isPresent() && first.get() != coordinator) {
      exchange(first.get(), coordinator);
    } else if (first.isEmpty() && world.now() >= restUntilMillis && random.chance(600)) {
      world.count(Event.AMBUSHES, coordinator.id);
      Optional<Machine> cut = Optional.of(coordinator);
      first = cut;
      cutOff(coordinator);
      world.timeline.after(
          MAX_CUT_MILLIS,
          () -> {
            if (first == cut) end();
          });
    }
  }

  private void exchange(Machine returning, Machine second) {
    int millis = random.between(200, 500);
    first = Optional.empty();
    restUntilMillis = world.now() + 2 * millis;
    clients.quietUntilMillis = restUntilMillis;
    cutOff(second);
    clients.readAt(returning, millis - 100);
    world.timeline.after(millis, this::end);
    clients.readAt(second, 2 * millis);
  }

  private void cutOff(Machine machine) {
    world.network.heal();
    for (Machine other : world.members.all()) {
      world.network.cut(machine.id, other.id);
      world.network.cut(other.id, machine.id);
    }
    notice();
  }

  private void end() {
    first = Optional.empty();
    world.network.heal();
    notice();
  }

  private void notice() {
    for (Machine each : world.members.all())
      each.process().ifPresent(it -> it.enqueue(it.peers::notice));
  }
}
