package io.gramme.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A behavior needs an actor's context. One actor lends its own to all behaviors of a history. */
final class LentContext {

  private static final ThreadLocal<LentContext> OF_THREAD =
      ThreadLocal.withInitial(LentContext::new);

  private final BehaviorTestKit<Runnable> actor;
  private Optional<ActorContext<?>> context = Optional.empty();

  private LentContext() {
    actor =
        BehaviorTestKit.create(
            Behaviors.receive((own, task) -> {
              context = Optional.of(own);
              task.run();
              return Behaviors.same();
            }));
  }

  /** Runs a history inside the actor of this thread. */
  static <T> T during(Supplier<T> history) {
    List<T> result = new ArrayList<>();
    BehaviorTestKit<Runnable> actor = OF_THREAD.get().actor;
    actor.run(() -> result.add(history.get()));
    actor.clearLog();
    return result.get(0);
  }

  /**
   * Starts a behavior that never changes and takes no ref from its context. Returns its handler.
   */
  @SuppressWarnings("unchecked")
  static <M> Consumer<M> start(Behavior<M> behavior) {
    var lent = (ActorContext<M>) OF_THREAD.get().context.orElseThrow();
    Behavior<M> started = Behavior.start(behavior, lent);
    return message -> Behavior.interpretMessage(started, lent, message);
  }
}
