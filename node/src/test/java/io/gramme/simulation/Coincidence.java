package io.gramme.simulation;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Selects the machines that one fault strikes together. Real faults have common causes: a rack
 * loses its power, or the disks of one series fail in the same week.
 */
final class Coincidence {

  /** The faults of one machine. The others select their machines themselves. */
  private static final Set<Fault> OF_MACHINES =
      EnumSet.of(
          Fault.KILL,
          Fault.LOSE_POWER,
          Fault.STOP,
          Fault.PAUSE,
          Fault.WIPE,
          Fault.DAMAGE,
          Fault.RESTORE,
          Fault.OLD_DISK,
          Fault.FULL_DISK,
          Fault.FAILING_DISK,
          Fault.FAILING_SYNC,
          Fault.SLOW_DISK);

  private final World world;
  private final RandomSource random;

  Coincidence(World world) {
    this.world = world;
    this.random = world.random;
  }

  /** The first machine, and sometimes its whole zone or any others. */
  List<Machine> victims(Fault fault, Machine first) {
    if (!OF_MACHINES.contains(fault) || !random.chance(world.scenario.coincidencesPerMille))
      return List.of(first);
    boolean isZone = world.scenario.hasZones && random.chance(600);
    List<Machine> victims =
        world.members.participants().stream()
            .filter(it -> it == first || (isZone ? shareZone(it, first) : random.chance(500)))
            .toList();
    if (victims.size() > 1) world.count(Event.COINCIDING_FAULTS, 1);
    return victims;
  }

  private boolean shareZone(Machine one, Machine other) {
    return world.operator.zoneOf(one.id).equals(world.operator.zoneOf(other.id));
  }
}
