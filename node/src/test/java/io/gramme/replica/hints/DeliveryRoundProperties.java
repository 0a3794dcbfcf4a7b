package io.gramme.replica.hints;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/**
 * Hints are delivered although messages are lost, repeated, late or rejected; see {@link
 * DeliverySimulation}.
 */
class DeliveryRoundProperties {

  /**
   * The simulation checks each step: the window is never exceeded, and a hint is removed only after
   * a replica has confirmed its current content. If that replica is not the target, a repair of the
   * target is recorded first.
   */
  @Property(tries = 300)
  void deliversAllHintsWhenFaultsEnd(
      @ForAll long seed, @ForAll @IntRange(max = 400) int disturbances) {
    DeliverySimulation simulation = new DeliverySimulation(seed);
    for (int i = 0; i < disturbances; i++) simulation.disturb();
    simulation.finish();
    simulation.checkNoWriteIsLost();
  }
}
