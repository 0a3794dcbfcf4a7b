package io.gramme.simulation;

import com.google.common.collect.Sets;
import io.gramme.simulation.bulk.BulkClients;
import io.gramme.simulation.bulk.BulkEvent;
import io.gramme.simulation.bulk.BulkFaults;
import io.gramme.simulation.bulk.HiddenSiblingClients;
import io.gramme.simulation.conditions.ConditionClients;
import io.gramme.simulation.conditions.ConditionEvent;
import io.gramme.simulation.consensus.ChangeClients;
import io.gramme.simulation.consensus.ConsensusEvent;
import io.gramme.simulation.consensus.ConsistentClients;
import io.gramme.simulation.expiry.ExpiringMaps;
import io.gramme.simulation.expiry.ExpiryEvent;
import io.gramme.simulation.feed.FeedClients;
import io.gramme.simulation.feed.FeedEvent;
import io.gramme.simulation.repeats.RepeatEvent;
import io.gramme.simulation.repeats.RepeatingClients;
import io.gramme.simulation.values.SessionClients;
import io.gramme.simulation.values.SessionEvent;
import io.gramme.simulation.values.ValueClients;
import io.gramme.simulation.values.ValueEvent;
import io.gramme.simulation.values.ValueFault;
import io.gramme.simulation.values.ValueScenario;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Histories with all kinds of keys and all checks. One with a planted fault has only values, and
 * the faults that reveal it fastest.
 *
 * @param operations number of reads, queries and writes of values
 * @param nodes number of members at the start; {@link #ANY_NODES} lets the seed select it
 */
record MixedHistories(int operations, int nodes) implements Histories {

  static final int ANY_NODES = 0;
  static final MixedHistories DEFAULT = new MixedHistories(200, ANY_NODES);

  @Override
  public World world(long seed, PlantedFault fault) {
    Scenario scenario = Scenario.of(seed).planting(fault);
    if (nodes != ANY_NODES) scenario.nodes(nodes);
    ValueScenario values = ValueScenario.of(scenario, operations);
    World world = World.of(scenario);
    if (fault == PlantedFault.RENEWAL_TAKES_NEW_TIME) return world.add(new SessionClients(world));
    if (BulkFaults.ALL.containsKey(fault)) return world.add(new BulkClients(world));
    if (RepeatingClients.FAULTS.containsKey(fault)) return world.add(new RepeatingClients(world));
    world.add(new ValueClients(world, values));
    if (fault == PlantedFault.NONE)
      world.add(
          new ConsistentClients(world),
          new FeedClients(world),
          new SessionClients(world),
          new ChangeClients(world),
          new ExpiringMaps(world),
          new BulkClients(world),
          new HiddenSiblingClients(world),
          new RepeatingClients(world),
          new ConditionClients(world));
    return world;
  }

  @Override
  public Set<PlantedFault> faults() {
    return Sets.union(
        ValueFault.all(),
        new TreeSet<>(Sets.union(BulkFaults.ALL.keySet(), RepeatingClients.FAULTS.keySet())));
  }

  @Override
  public List<Enum<?>> events() {
    return Stream.<Enum<?>[]>of(
            Event.values(),
            ValueEvent.values(),
            SessionEvent.values(),
            ConsensusEvent.values(),
            FeedEvent.values(),
            ExpiryEvent.values(),
            BulkEvent.values(),
            RepeatEvent.values(),
            ConditionEvent.values())
        .flatMap(Stream::of)
        .toList();
  }
}
