package io.gramme.node;

import io.gramme.core.model.NodeId;
import io.gramme.service.NodeView;
import io.gramme.storage.DamageRestarts;
import io.gramme.storage.TableWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts the node when one of its databases has a damaged table, so that the start sets the table
 * aside. That also removes readable keys, so the node waits while no other member can repair them.
 */
final class DamageWatch extends AbstractBehavior<DamageWatch.Command> {

  private static final Logger LOG = LoggerFactory.getLogger(DamageWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  sealed interface Command {}

  private record CheckDue() implements Command {}

  /**
   * The dependencies of the watch.
   *
   * @param tables those of the records and of the hints
   * @param restart restarts the node
   */
  record Dependencies(
      NodeId self,
      List<TableWatch> tables,
      DamageRestarts restarts,
      NodeView view,
      Runnable restart) {}

  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private String obstacle = "";

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new DamageWatch(context, timers, dependencies)));
  }

  private DamageWatch(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    this.timers = timers;
    timers.startSingleTimer(new CheckDue(), INTERVAL);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onMessage(CheckDue.class, this::onCheckDue).build();
  }

  private Behavior<Command> onCheckDue(CheckDue message) {
    dependencies.tables().forEach(TableWatch::check);
    if (dependencies.tables().stream().anyMatch(TableWatch::hasFoundDamage) && mayRestart()) {
      LOG.error("A table is damaged. The node restarts to set it aside");
      dependencies.restart().run();
    } else {
      timers.startSingleTimer(message, INTERVAL);
    }
    return this;
  }

  private boolean mayRestart() {
    if (!reachesMember()) return waitsBecause("no other member is reachable to repair it");
    try {
      return dependencies.restarts().tryAdd(dependencies.view().nowMillis())
          || waitsBecause(
              "it has restarted "
                  + DamageRestarts.MAX_PER_DAY
                  + " times for damage within a day. Replace its disk");
    } catch (IOException e) {
      return waitsBecause("it cannot record the restart: " + e.getMessage());
    }
  }

  private boolean reachesMember() {
    Set<NodeId> reachable = dependencies.view().peers().reachable();
    return dependencies.view().ring().stream()
        .flatMap(ring -> ring.participants().stream())
        .anyMatch(member -> !member.equals(dependencies.self()) && reachable.contains(member));
  }

  /** Logs a new reason, and returns false. */
  private boolean waitsBecause(String reason) {
    if (!reason.equals(obstacle))
      LOG.error(
          "A table is damaged, and some requests fail until a start sets it aside. The node"
              + " does not restart by itself, because {}",
          reason);
    obstacle = reason;
    return false;
  }
}
