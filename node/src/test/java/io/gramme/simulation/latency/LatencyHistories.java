package io.gramme.simulation.latency;

import io.gramme.cluster.liveness.Suspicions;
import io.gramme.replica.vnode.Voters;
import io.gramme.request.consensus.ConsensusLimits;
import io.gramme.simulation.Histories;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Scenario;
import io.gramme.simulation.World;
import java.util.List;
import java.util.Set;

/** Histories of five members with the default limits of consensus, under a steady load. */
public final class LatencyHistories implements Histories {
  @Override
  public World world(long seed, PlantedFault fault) {
    Scenario scenario = Scenario.of(seed).planting(fault).nodes(5).faults();
    scenario.partitions = 8;
    scenario.hasZones = false;
    scenario.maxClockErrorMillis = 0;
    scenario.maxSyncMillis = 4;
    scenario.suspicionMillis = Suspicions.TIMEOUT.toMillis();
    scenario.attempts = ConsensusLimits.DEFAULT.attempts();
    scenario.waitingPerKey = ConsensusLimits.DEFAULT.waitingPerKey();
    scenario.voters = Voters.Limits.DEFAULT;
    World world = World.of(scenario);
    return world.add(new TimedClients(world, Illness.of(seed)));
  }

  @Override
  public Set<PlantedFault> faults() {
    return Set.of(PlantedFault.LATENESS_IGNORED);
  }

  @Override
  public List<Enum<?>> events() {
    return List.of(LatencyEvent.values());
  }
}
