package io.gramme.simulation.feed;

import io.gramme.replica.vnode.RecordRules;
import io.gramme.simulation.Event;
import io.gramme.simulation.Fault;
import io.gramme.simulation.Histories;
import io.gramme.simulation.Network;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.Scenario;
import io.gramme.simulation.World;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Histories of a change feed in rings of one to eight members. A planted fault changes no scenario.
 */
public final class FeedHistories implements Histories {

  /** The histories that reveal each fault most often. */
  static final Map<PlantedFault, Theme> THEMES =
      new EnumMap<>(
          Map.ofEntries(
              Map.entry(PlantedFault.ONLY_COORDINATOR_LOGS, Theme.MEMBERS_LOSE_DISKS),
              Map.entry(PlantedFault.EXPIRY_NOT_LOGGED, Theme.EXPIRY),
              Map.entry(PlantedFault.POSITION_WITHOUT_START, Theme.CRASHES),
              Map.entry(PlantedFault.LOG_WITHOUT_ID, Theme.MEMBERS_LOSE_DISKS),
              Map.entry(PlantedFault.READS_PAST_OPEN_NUMBER, Theme.CONCURRENT_VNODES),
              Map.entry(PlantedFault.IGNORES_LOST_LOGS, Theme.MEMBERS_LOSE_DISKS),
              Map.entry(PlantedFault.IGNORES_TRIMMING, Theme.SLOW_CONSUMER),
              Map.entry(PlantedFault.IGNORES_REFILL, Theme.JOINED_NODES_ARE_DAMAGED),
              Map.entry(PlantedFault.SKIPS_UNREADABLE_KEY, Theme.SPLITS),
              Map.entry(PlantedFault.EVENT_FROM_ONE_REPLICA, Theme.STALE_NODE_LOSES_DISK),
              Map.entry(PlantedFault.IGNORES_JOINED_NODES, Theme.JOINED_NODES_LOSE_DISKS)));

  private static final List<Fault> FAULTS =
      List.of(
          Fault.KILL,
          Fault.LOSE_POWER,
          Fault.BLACK_OUT,
          Fault.FAILING_SYNC,
          Fault.PAUSE,
          Fault.SPLIT,
          Fault.DISTRUST,
          Fault.WIPE,
          Fault.DAMAGE,
          Fault.RESTORE,
          Fault.CHANGE_MEMBERS,
          Fault.DELAY_GOSSIP,
          Fault.SKEW_CLOCK,
          Fault.CHANGE_N_VAL,
          Fault.RESTART_FEED);

  @Override
  public World world(long seed, PlantedFault fault) {
    Theme theme = Theme.of(seed);
    Scenario scenario = Scenario.of(seed).brief().planting(fault);
    RandomSource random = scenario.random;
    FeedScenario feed = new FeedScenario(scenario, theme, true);
    scenario.partitions = theme.hasJoins() ? 8 : random.any(List.of(1, 2, 4));
    scenario.nodes(
        theme.hasJoins()
            ? 3
            : random.any(theme.hasThreeReplicas() ? List.of(3, 4) : List.of(1, 2, 3, 3, 4, 4, 5)));
    int others =
        random.any(
            theme == Theme.ANYTHING || feed.isConsistent ? List.of(2, 4, 14) : List.of(0, 0, 1, 2));
    scenario
        .faults(random.shuffled(FAULTS).subList(0, theme.isScripted() ? 0 : others))
        .faults
        .addAll(theme.faults);
    scenario.faultEveryMillis = feed.durationMillis / random.any(List.of(4, 10, 25));
    if (!theme.isScripted())
      scenario.network =
          new Network.Conditions(
              random.any(List.of(0, 20, 100, 200)),
              random.any(List.of(0, 50)),
              random.any(List.of(0, 20, 150)),
              random.any(List.of(200, 200, 4_000)));
    scenario.maxClockErrorMillis = random.any(List.of(0, 0, 900));
    scenario.maxSyncMillis = random.any(List.of(2, 40, 300));
    scenario.repairEveryMillis = random.any(List.of(5_000, 30_000));
    scenario.rules = new RecordRules(20, 100, 1 << 20);
    World world = World.of(scenario);
    return world.add(new FeedClients(world, feed));
  }

  @Override
  public Set<PlantedFault> faults() {
    return THEMES.keySet();
  }

  @Override
  public List<Enum<?>> events() {
    List<Enum<?>> events = new ArrayList<>(List.of(FeedEvent.values()));
    events.addAll(
        List.of(
            Event.KILLS,
            Event.POWER_LOSSES,
            Event.LOST_BATCHES,
            Event.PAUSES,
            Event.SPLITS,
            Event.FALSE_SUSPICIONS,
            Event.AMBUSHES,
            Event.WIPED_DISKS,
            Event.DAMAGED_DISKS,
            Event.RESTORED_DISKS,
            Event.ENROLMENTS,
            Event.JOINS,
            Event.LEAVES,
            Event.REPLACEMENTS,
            Event.REMOVALS_BY_FORCE,
            Event.LATE_GOSSIP,
            Event.CLEANED_UP_RECORDS,
            Event.CLOCK_JUMPS,
            Event.REAPED_TOMBSTONES,
            Event.REPAIRED_RECORDS,
            Event.HINTS,
            Event.CHANGES_OF_N_VAL,
            Event.TRIMMED_LOGS));
    return events;
  }
}
