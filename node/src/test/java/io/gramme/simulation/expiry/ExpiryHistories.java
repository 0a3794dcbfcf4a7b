package io.gramme.simulation.expiry;

import io.gramme.replica.vnode.RecordRules;
import io.gramme.simulation.Fault;
import io.gramme.simulation.Histories;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Scenario;
import io.gramme.simulation.World;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Short histories with only expiring maps, in which replicas often miss updates. */
public final class ExpiryHistories implements Histories {

  /** Each planted fault with a regular expression for its violation. */
  static final Map<PlantedFault, String> FAULTS =
      new EnumMap<>(
          Map.of(
              PlantedFault.EXPIRED_STATE_BECOMES_TOMBSTONE,
              "an expiring map loses .*, which the unexpired .* held",
              PlantedFault.SERVE_WITH_DISPUTED_TIME,
              "an expiring map loses .*, which the unexpired .* held",
              PlantedFault.TIME_OF_UPDATE_ENDS_STATES,
              "an expiring map (loses|shows) .*, which the unexpired .*",
              PlantedFault.UPDATE_REVIVES_EXPIRED_STATE,
              "an expiring map shows .* after a moment that no lifetime covers",
              PlantedFault.EXPIRY_DROPS_A_DELETE,
              "an expiring map forgets the delete .*"));

  @Override
  public World world(long seed, PlantedFault fault) {
    Scenario scenario = Scenario.of(seed).brief().planting(fault);
    scenario.partitions = scenario.random.any(List.of(1, 2, 4));
    scenario.nodes(scenario.random.between(3, 5));
    scenario.faults.addAll(List.of(Fault.SPLIT, Fault.ISOLATE));
    if (fault == PlantedFault.TIME_OF_UPDATE_ENDS_STATES)
      scenario.rules = beforeFormat6(scenario.rules);
    World world = World.of(scenario);
    return world.add(new ExpiringMaps(world));
  }

  private static RecordRules beforeFormat6(RecordRules rules) {
    return new RecordRules(
        rules.vectorLimit(),
        rules.siblingLimit(),
        rules.objectBytesLimit(),
        rules.states(),
        () -> false);
  }

  @Override
  public Set<PlantedFault> faults() {
    return FAULTS.keySet();
  }

  @Override
  public List<Enum<?>> events() {
    return List.of(ExpiryEvent.values());
  }
}
