package io.gramme.simulation.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.Fault;
import io.gramme.simulation.Scenario;
import io.gramme.simulation.World;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator turns {@code allow_mult} off and on again, while members fail. */
@Tag("cluster")
class HiddenSiblingsSimulationTest {

  private static final int SEEDS = Integer.getInteger("seeds", 30);

  @Test
  void returnsNoSiblingThatAWriteHasReplaced() {
    Set<HiddenSiblingClients.Event> missing = EnumSet.allOf(HiddenSiblingClients.Event.class);
    for (long seed = 1; seed <= SEEDS; seed++) {
      World world = World.of(Scenario.of(seed).faults(Fault.KILL, Fault.SPLIT));
      // A pruned vector may leave a false sibling.
      if (!world.scenario.vectorsNameEverything()) continue;
      world.add(new HiddenSiblingClients(world));
      assertThat(world.runUntilHealed().violation()).as("seed %d", seed).isEmpty();
      missing.removeIf(world::hasHappened);
    }
    assertThat(missing).as("events that no history contains").isEmpty();
  }
}
