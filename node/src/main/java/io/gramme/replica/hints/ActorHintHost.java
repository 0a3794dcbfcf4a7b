package io.gramme.replica.hints;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The {@link HintHost} of an actor on a node. */
final class ActorHintHost<M> implements HintHost<M> {

  /** The name of the anti-entropy actor, whose package is above this one. */
  private static final String ANTI_ENTROPY = "anti-entropy";

  private final ActorContext<M> context;
  private final HintBuffers.Dependencies dependencies;
  private final NodeRefs<VnodeProtocol.Command> vnodes;
  private final NodeRefs<HintProtocol.RepairRange> antiEntropy;

  ActorHintHost(ActorContext<M> context, HintBuffers.Dependencies dependencies) {
    this.context = context;
    this.dependencies = dependencies;
    this.vnodes =
        NodeRefs.of(
            Vnodes.PATH, context.getSystem(), dependencies.node().id(), dependencies.vnodes());
    this.antiEntropy = NodeRefs.ofPeers(ANTI_ENTROPY, context.getSystem());
  }

  @Override
  public ActorRef<M> self() {
    return context.getSelf();
  }

  @Override
  public <T> ActorRef<T> adapter(Class<T> type, Function<T, M> wrap) {
    return context.messageAdapter(type, wrap::apply);
  }

  @Override
  public <C> ActorRef<C> startBuffer(Function<HintHost<C>, Behavior<C>> behavior) {
    Behavior<C> hosted =
        Behaviors.setup(child -> behavior.apply(new ActorHintHost<>(child, dependencies)));
    return context.spawnAnonymous(
        Behaviors.supervise(hosted).onFailure(SupervisorStrategy.restart()),
        DispatcherSelector.fromConfig("gramme.vnode-dispatcher"));
  }

  @Override
  public <T> ActorRef<T> startReceiver(Consumer<T> receiver) {
    return context.spawnAnonymous(
        Behaviors.<T>receiveMessage(message -> {
          receiver.accept(message);
          return Behaviors.same();
        }));
  }

  @Override
  public void stop(ActorRef<?> receiver) {
    context.stop(receiver);
  }

  @Override
  public void send(NodeId to, Peers peers, VnodeProtocol.Merge merge) {
    vnodes.on(to, peers).tell(merge);
  }

  /** The actor of this node starts after the hints, so it is found by its address too. */
  @Override
  public void send(NodeId to, Peers peers, HintProtocol.RepairRange repair) {
    ActorRef<HintProtocol.RepairRange> recipient =
        to.equals(dependencies.node().id())
            ? antiEntropy.at(context.getSystem().address().toString())
            : antiEntropy.on(to, peers);
    recipient.tell(repair);
  }

  @Override
  public long steadyMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public double chance() {
    return ThreadLocalRandom.current().nextDouble();
  }
}
