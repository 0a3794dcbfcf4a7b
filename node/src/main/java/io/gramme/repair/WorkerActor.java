package io.gramme.repair;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The actor that hosts one {@link Worker}. It fails if the worker throws an exception. */
public final class WorkerActor<W extends Worker> extends AbstractBehavior<WorkerActor.InputDue<W>> {

  /** The only message. Other actors send it through a {@link Ref}. */
  public record InputDue<W extends Worker>(Consumer<WorkerActor<W>> input) {}

  /** Passes inputs to a worker, in the order of the calls. Any thread may use it. */
  public record Ref<W extends Worker>(ActorRef<InputDue<W>> actor) {

    public void tellRing(Ring ring) {
      tell(worker -> worker.onRing(ring));
    }

    /** The host of the worker sends to these addresses from now on. */
    public void tellPeers(Peers peers) {
      actor.tell(new InputDue<>(it -> it.changePeers(peers)));
    }

    /** The input runs in the worker's actor, so it must not read the state of the caller. */
    public void tell(Consumer<W> input) {
      actor.tell(new InputDue<>(it -> input.accept(it.worker)));
    }
  }

  /** The node, with the refs of its own vnodes and of its admission control. */
  public record Dependencies(
      ThisNode node,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission) {}

  private final W worker;
  private Peers peers = Peers.NONE;

  public static <W extends Worker> Behavior<InputDue<W>> create(
      Dependencies dependencies, Function<Host, W> newWorker) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new WorkerActor<>(context, timers, dependencies, newWorker)));
  }

  private WorkerActor(
      ActorContext<InputDue<W>> context,
      TimerScheduler<InputDue<W>> timers,
      Dependencies dependencies,
      Function<Host, W> newWorker) {
    super(context);
    ThisNode node = dependencies.node();
    var vnodes = NodeRefs.of(Vnodes.PATH, context.getSystem(), node.id(), dependencies.vnodes());
    Function<Runnable, InputDue<W>> asMessage = callback -> new InputDue<>(it -> callback.run());
    Host host =
        new ActorHost<>(
            context, timers, asMessage, node, to -> vnodes.on(to, peers), dependencies.admission());
    this.worker = newWorker.apply(host);
    timers.startTimerWithFixedDelay(
        new InputDue<>(it -> it.worker.onTick()), worker.tickInterval());
  }

  @Override
  public Receive<InputDue<W>> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onInputDue).build();
  }

  private Behavior<InputDue<W>> onInputDue(InputDue<W> message) {
    message.input().accept(this);
    return this;
  }

  private void changePeers(Peers now) {
    peers = now;
    worker.onPeers(now);
  }
}
