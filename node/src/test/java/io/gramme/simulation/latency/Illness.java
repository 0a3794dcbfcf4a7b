package io.gramme.simulation.latency;

import io.gramme.simulation.Machine;
import io.gramme.simulation.World;
import java.util.List;
import java.util.Set;

/** What is slow in a ring of five. The seeds take the illnesses in turn. */
enum Illness {
  NONE(0),
  /** A process stops for 0.6 s of each second. */
  STUTTER(1),
  SLOW_DISK(1),
  SLOW_LINK(1),
  PAUSE(1),
  /** Two members are 30 ms away from the start. That is no fault. */
  DISTANT_ZONE(0),
  /** A write can wait for both disks, one after the other. */
  TWO_SLOW_DISKS(2, 2_000),
  ALL_SLOW(5, 1_000);

  /** The first members are ill. */
  final int members;

  /** The longest time of a request. */
  final int limitMillis;

  /** An illness under which requests meet the SLA of the Dynamo paper. */
  Illness(int members) {
    this(members, 300);
  }

  Illness(int members, int limitMillis) {
    this.members = members;
    this.limitMillis = limitMillis;
  }

  static Illness of(long seed) {
    return values()[Math.floorMod(seed, values().length)];
  }

  void prepare(World world) {
    List<Machine> all = world.members.all();
    if (this == DISTANT_ZONE) world.network.separate(Set.of(all.get(0).id, all.get(1).id), 30);
  }

  void begin(World world) {
    for (Machine ill : world.members.all().subList(0, members)) {
      switch (this) {
        case STUTTER -> stutter(ill);
        case SLOW_LINK -> world.network.separate(Set.of(ill.id), 200);
        case PAUSE -> ill.deliver(it -> it.pause(5_000));
        case ALL_SLOW -> ill.hardware.slowDown(200);
        default -> ill.hardware.slowDown(800);
      }
    }
  }

  private static void stutter(Machine ill) {
    ill.deliver(it -> it.pause(600));
    if (ill.world.hasFaults()) ill.world.timeline.after(1_000, () -> stutter(ill));
  }
}
