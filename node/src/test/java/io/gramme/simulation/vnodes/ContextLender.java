package io.gramme.simulation.vnodes;

import io.gramme.repair.ReplyTo;
import io.gramme.replica.vnode.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A vnode needs an actor's context. One actor lends its own for a whole history. */
final class ContextLender {

  private final BehaviorTestKit<Command> actor;
  private Consumer<ActorContext<Command>> task = context -> {};

  ContextLender() {
    actor =
        BehaviorTestKit.create(
            Behaviors.receive(
                (context, any) -> {
                  task.accept(context);
                  return Behaviors.same();
                }));
  }

  Verdict lend(Function<ActorContext<Command>, Verdict> history) {
    List<Verdict> verdict = new ArrayList<>();
    task = context -> verdict.add(history.apply(context));
    actor.run(new GetRoots(0, 0, 0, new ReplyTo<>(reply -> {})));
    actor.clearLog();
    return verdict.get(0);
  }
}
