package io.gramme.simulation.consensus;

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
 * Short histories of consistent keys in a ring of one partition. A planted fault changes no
 * scenario.
 */
public final class ConsensusHistories implements Histories {

  /** The histories that reveal each fault most often. */
  static final Map<PlantedFault, Theme> THEMES =
      new EnumMap<>(
          Map.ofEntries(
              Map.entry(PlantedFault.VOTES_NOT_SYNCED, Theme.CRASH_AFTER_RESPONSE),
              Map.entry(PlantedFault.PROMISES_LOST_AT_START, Theme.CRASH_AFTER_RESPONSE),
              Map.entry(PlantedFault.EMPTY_DISK_VOTES, Theme.DISK_LOST_AFTER_VOTE),
              Map.entry(PlantedFault.ENROLMENT_WITHOUT_WAIT, Theme.DISK_LOST_AFTER_VOTE),
              Map.entry(PlantedFault.ENROLMENT_WITHOUT_PROMISES, Theme.DISK_LOST_AFTER_PROMISE),
              Map.entry(PlantedFault.COPY_COUNTS_AS_VOTE, Theme.STRANDED_PROPOSALS),
              Map.entry(PlantedFault.NO_FENCE, Theme.MOVES),
              Map.entry(PlantedFault.RETRY_FORGETS_PROPOSAL, Theme.DUELS),
              Map.entry(PlantedFault.BATCH_REAPPLIES_OWN_PROPOSAL, Theme.DUELS),
              Map.entry(PlantedFault.WRITERS_WITHOUT_FLOOR, Theme.DUELS),
              Map.entry(PlantedFault.OWN_ENTRY_WITHOUT_VOTE, Theme.DUELS),
              Map.entry(PlantedFault.EXPIRY_WITHOUT_VOTE, Theme.LEASES),
              Map.entry(PlantedFault.VOTE_REPORTED_BEFORE_SYNC, Theme.CRASH_BEFORE_SYNC),
              Map.entry(PlantedFault.DAMAGE_KEEPS_VOTER_ENTRY, Theme.DISK_LOST_AFTER_VOTE)));

  private static final List<Fault> FAULTS =
      List.of(
          Fault.KILL,
          Fault.LOSE_POWER,
          Fault.BLACK_OUT,
          Fault.PAUSE,
          Fault.SPLIT,
          Fault.DISTRUST,
          Fault.WIPE,
          Fault.DAMAGE,
          Fault.RESTORE,
          Fault.CHANGE_MEMBERS,
          Fault.DELAY_GOSSIP,
          Fault.SKEW_CLOCK);

  @Override
  public World world(long seed, PlantedFault fault) {
    Theme theme = Theme.of(seed);
    Scenario scenario = Scenario.of(seed).brief().planting(fault);
    RandomSource random = scenario.random;
    boolean isOpen = theme == Theme.ANYTHING;
    scenario.partitions = 1;
    scenario.replicas = isOpen ? random.any(List.of(2, 3, 3, 4, 5)) : 3;
    scenario.nodes(scenario.replicas + (random.chance(250) ? 1 : 0));
    int others = random.any(isOpen ? List.of(2, 4, 12) : List.of(0, 0, 1, 2));
    scenario.faults(random.shuffled(FAULTS).subList(0, others)).faults.addAll(theme.faults);
    scenario.faultEveryMillis = theme.durationMillis / random.any(List.of(6, 20));
    scenario.network =
        new Network.Conditions(
            random.any(List.of(0, 0, 20, 100)),
            random.any(List.of(0, 50)),
            random.any(List.of(0, 20, 150)),
            random.any(List.of(200, 200, 4_000, 13_000)));
    scenario.maxClockErrorMillis =
        theme == Theme.LEASES ? 900 : random.any(List.of(0, 0, 900, 4_000));
    scenario.maxSyncMillis = theme == Theme.CRASH_BEFORE_SYNC ? 600 : random.any(List.of(2, 2, 40));
    scenario.repairEveryMillis = theme == Theme.DUELS ? 1_000 : random.any(List.of(3_000, 60_000));
    if (theme == Theme.STRANDED_PROPOSALS) scenario.attempts = 2;
    World world = World.of(scenario);
    world.add(
        new ConsistentClients(world, theme, theme.durationMillis / random.any(List.of(8, 14))));
    world.observe(new WriterFaults(world));
    // Changes draw the ambushes away from the keys for which the other themes are made.
    boolean hasChanges = isOpen || seed / Theme.values().length % 5 == 3;
    return hasChanges ? world.add(new ChangeClients(world, theme.durationMillis)) : world;
  }

  @Override
  public Set<PlantedFault> faults() {
    return THEMES.keySet();
  }

  @Override
  public List<Enum<?>> events() {
    List<Enum<?>> events = new ArrayList<>(List.of(ConsensusEvent.values()));
    events.addAll(
        List.of(
            Event.FORWARDED_REQUESTS,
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
            Event.EXPIRED_RECORDS,
            Event.REAPED_TOMBSTONES,
            Event.REPAIRED_RECORDS));
    return events;
  }
}
