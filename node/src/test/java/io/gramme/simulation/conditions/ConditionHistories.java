package io.gramme.simulation.conditions;

import io.gramme.simulation.Event;
import io.gramme.simulation.Fault;
import io.gramme.simulation.Histories;
import io.gramme.simulation.Network;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.Scenario;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Short histories of conditional writes in a ring of one partition. A planted fault changes no
 * scenario.
 */
public final class ConditionHistories implements Histories {

  /** The histories that reveal each fault most often. */
  static final Map<PlantedFault, Theme> THEMES =
      new EnumMap<>(
          Map.ofEntries(
              Map.entry(PlantedFault.READ_THEN_WRITE, Theme.ANYTHING),
              Map.entry(PlantedFault.REPLICAS_CHECK_ALONE, Theme.DUELS),
              Map.entry(PlantedFault.RESERVATION_WITHOUT_FENCE, Theme.DUELS),
              Map.entry(PlantedFault.RANK_BY_TIME_OF_REQUEST, Theme.DUELS),
              Map.entry(PlantedFault.RANK_WITHOUT_BALLOT, Theme.DUELS),
              Map.entry(PlantedFault.NO_HORIZON, Theme.REAPING),
              Map.entry(PlantedFault.HORIZON_WITHOUT_FENCE, Theme.HORIZONS),
              Map.entry(PlantedFault.PROMISES_LOST_AT_START, Theme.CRASHES),
              Map.entry(PlantedFault.VOTES_NOT_SYNCED, Theme.CRASHES),
              Map.entry(PlantedFault.NEW_REPLICA_WITHOUT_RECORDS, Theme.MOVES),
              Map.entry(PlantedFault.REFUSAL_AFTER_PROPOSAL, Theme.DUELS),
              Map.entry(PlantedFault.BALLOT_COVERS_ALL_LOWER, Theme.MISSED_WRITES),
              Map.entry(PlantedFault.BALLOT_COVERS_NONE, Theme.DUELS)));

  private static final List<Fault> FAULTS =
      List.of(
          Fault.KILL,
          Fault.LOSE_POWER,
          Fault.BLACK_OUT,
          Fault.PAUSE,
          Fault.STALL,
          Fault.SPLIT,
          Fault.DISTRUST,
          Fault.WIPE,
          Fault.DAMAGE,
          Fault.RESTORE,
          Fault.CHANGE_MEMBERS,
          Fault.CHANGE_N_VAL,
          Fault.DELAY_GOSSIP,
          Fault.SKEW_CLOCK);

  @Override
  public World world(long seed, PlantedFault fault) {
    Theme theme = Theme.of(seed);
    Scenario scenario = Scenario.of(seed).brief();
    scenario.planted = fault;
    RandomSource random = scenario.random;
    scenario.partitions = 1;
    scenario.nodes(theme == Theme.N_VAL ? 5 : random.any(List.of(3, 3, 4)));
    int others = random.any(theme == Theme.ANYTHING ? List.of(2, 4, 14) : List.of(0, 0, 1, 2));
    scenario.faults(random.shuffled(FAULTS).subList(0, others)).faults.addAll(theme.faults);
    scenario.faultEveryMillis = random.any(List.of(1_000, 3_000));
    scenario.network =
        new Network.Conditions(
            random.any(List.of(0, 0, 20, 100)),
            random.any(List.of(0, 50)),
            random.any(List.of(0, 20, 150)),
            random.any(List.of(200, 200, 4_000)));
    scenario.maxClockErrorMillis = random.any(List.of(0, 900));
    scenario.maxSyncMillis = random.any(List.of(2, 2, 40));
    scenario.repairEveryMillis = random.any(List.of(1_000, 3_000, 60_000));
    // A horizon must not pass the time of a plain write that is under way.
    scenario.tombstoneGrace = Duration.ofSeconds(7);
    World world = World.of(scenario);
    world.add(new ConditionClients(world, theme, random.any(List.of(40, 100))));
    if (fault != PlantedFault.NONE) world.observe(new RoundFaults(world));
    return world;
  }

  @Override
  public Set<PlantedFault> faults() {
    return THEMES.keySet();
  }

  @Override
  public List<Enum<?>> events() {
    List<Enum<?>> events = new ArrayList<>(List.of(ConditionEvent.values()));
    events.addAll(
        List.of(
            Event.FORWARDED_REQUESTS,
            Event.POWER_LOSSES,
            Event.SPLITS,
            Event.WIPED_DISKS,
            Event.JOINS,
            Event.LEAVES,
            Event.REMOVALS_BY_FORCE,
            Event.EXPIRED_RECORDS,
            Event.REAPED_TOMBSTONES,
            Event.REPAIRED_RECORDS));
    return events;
  }
}
