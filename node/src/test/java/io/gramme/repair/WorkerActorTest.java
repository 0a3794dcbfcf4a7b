package io.gramme.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.TestNodes;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.Test;

class WorkerActorTest {

  private final WorkerActor.Dependencies dependencies =
      new WorkerActor.Dependencies(
          TestNodes.of(new NodeId("ann")), new ReplyTo<>(it -> {}), new ReplyTo<>(it -> {}));
  private final BehaviorTestKit<WorkerActor.InputDue<IdleWorker>> actor =
      BehaviorTestKit.create(WorkerActor.create(dependencies, host -> new IdleWorker()));

  /** If each input started the timer again, a busy worker would receive no tick. */
  @Test
  void startsTicksOnceWhenWorkerBecomesActive() {
    assertThat(timersStartedAfter(false)).isZero();
    assertThat(timersStartedAfter(true)).isOne();
    assertThat(timersStartedAfter(true)).isZero();
  }

  private long timersStartedAfter(boolean isActive) {
    new WorkerActor.Ref<>(actor.getRef()).tell(worker -> worker.isActive = isActive);
    actor.runOne();
    return actor.getAllEffects().stream().filter(Effect.TimerScheduled.class::isInstance).count();
  }

  private static final class IdleWorker implements Worker {
    private boolean isActive;

    @Override
    public void onRing(Ring ring) {}

    @Override
    public void onTick() {}

    @Override
    public Duration tickInterval() {
      return Duration.ofSeconds(1);
    }

    @Override
    public boolean isActive() {
      return isActive;
    }
  }
}
