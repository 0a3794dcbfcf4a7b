package io.gramme.simulation;

import java.util.List;
import java.util.Set;

/** A family of histories: the scenario and the kinds of keys that each seed selects. */
public interface Histories {

  /** The world of a seed, before it runs. */
  World world(long seed, PlantedFault fault);

  /** The planted faults that these histories reveal. */
  Set<PlantedFault> faults();

  /** The events that these histories contain. */
  List<Enum<?>> events();

  default Verdict run(long seed, PlantedFault fault) {
    return world(seed, fault).runUntilHealed();
  }

  default Verdict runTraced(long seed, PlantedFault fault) {
    return world(seed, fault).traced().runUntilHealed();
  }
}
