package io.gramme.cluster.liveness;

import io.gramme.core.machine.Step;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings this node into the Pekko cluster of its ring. It performs the effects of {@link
 * Bootstrap}, and ends a quarantine of a peer that still runs. Not thread-safe.
 */
final class ClusterJoin implements Bootstrap.Shell {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);

  private final PekkoCluster cluster;
  private final Quarantines quarantines;
  private final Runnable restart;
  private Bootstrap bootstrap;

  /**
   * @param restart restarts the actor system
   */
  ClusterJoin(
      Bootstrap.Self self, PekkoCluster cluster, Quarantines quarantines, Runnable restart) {
    this.cluster = cluster;
    this.quarantines = quarantines;
    this.restart = restart;
    this.bootstrap = Bootstrap.outside(self);
  }

  /** A round of probes has ended. */
  void onProbes(Bootstrap.ProbeResults results) {
    apply(bootstrap.onProbes(results));
    quarantines.running(results.answers(), cluster::contains).ifPresent(this::endQuarantine);
  }

  Bootstrap state() {
    return bootstrap;
  }

  /** The id of the cluster that this node has joined or created last. */
  String clusterId() {
    return bootstrap.clusterId();
  }

  private void apply(Step<Bootstrap, Bootstrap.Effect> step) {
    bootstrap = step.next();
    for (Bootstrap.Effect effect : step.effects()) effect.performOn(this);
  }

  @Override
  public void join(List<String> addresses) {
    cluster.join(addresses);
  }

  @Override
  public void createCluster() {
    cluster.create();
  }

  @Override
  public void restartActorSystem() {
    LOG.warn(
        "Restarting the actor system to join the largest Pekko cluster of this ring: this node"
            + " is in another cluster, or an earlier start still has its address");
    restart.run();
  }

  private void endQuarantine(ProbeAnswer peer) {
    LOG.warn(
        "Pekko has quarantined node {}, which still runs. Restarting the actor system", peer.id());
    restart.run();
  }
}
