package io.gramme.repair.scanning;

import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that runs the compaction steps of one database, one at a time. Before a step it
 * collects one slice per MiB, so that compactions slow down like other background work.
 */
public final class Compactor extends AbstractBehavior<Compactor.Command> {

  private static final long SLICE_BYTES = 1 << 20;

  /** A step takes seconds, and would occupy one of the few threads of the vnodes. */
  private static final Executor OWN_THREAD =
      task -> {
        Thread thread = new Thread(task, "storage-compactor");
        thread.setDaemon(true);
        thread.start();
      };

  public sealed interface Command {}

  private record PauseEnded() implements Command {}

  private record StepPrepared(OptionalLong bytes) implements Command {}

  private record StepFailed() implements Command {}

  private record SliceAnswered(Admission.Answer answer) implements Command {}

  /**
   * The collaborators of the actor.
   *
   * @param prepare selects the next step and returns its size; empty if none is due
   * @param perform performs that step
   * @param pause the time until the next check if no step is due
   * @param isBehind receives whether a step is due
   */
  public record Dependencies(
      Supplier<OptionalLong> prepare,
      Runnable perform,
      ActorRef<Admission.Command> admission,
      Duration pause,
      Consumer<Boolean> isBehind) {}

  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Admission.Answer> admissionResponses;
  private long unpaidBytes;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Compactor(context, timers, dependencies)));
  }

  private Compactor(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    this.timers = timers;
    this.admissionResponses = context.messageAdapter(Admission.Answer.class, SliceAnswered::new);
    pause();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(PauseEnded.class, this::onPauseEnded)
        .onMessage(StepPrepared.class, this::onStepPrepared)
        .onMessage(StepFailed.class, this::onStepFailed)
        .onMessage(SliceAnswered.class, this::onSliceAnswered)
        .build();
  }

  private Behavior<Command> onPauseEnded(PauseEnded message) {
    return prepareAfter(() -> {});
  }

  private Behavior<Command> onStepPrepared(StepPrepared message) {
    dependencies.isBehind().accept(message.bytes().isPresent());
    if (message.bytes().isEmpty()) return pause();
    unpaidBytes = message.bytes().getAsLong();
    return askForSlice();
  }

  /** The work stays due, so compactions that keep failing show as a backlog. */
  private Behavior<Command> onStepFailed(StepFailed message) {
    dependencies.isBehind().accept(true);
    return pause();
  }

  private Behavior<Command> onSliceAnswered(SliceAnswered message) {
    if (!(message.answer() instanceof Admission.Granted)) return pause();
    unpaidBytes -= SLICE_BYTES;
    return unpaidBytes > 0 ? askForSlice() : prepareAfter(dependencies.perform());
  }

  private Behavior<Command> askForSlice() {
    dependencies.admission().tell(new Admission.Ask(WorkKind.COMPACTION, admissionResponses));
    return this;
  }

  private Behavior<Command> prepareAfter(Runnable work) {
    Supplier<OptionalLong> both =
        () -> {
          work.run();
          return dependencies.prepare().get();
        };
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(both, OWN_THREAD),
            (bytes, failure) -> {
              if (failure == null) return new StepPrepared(bytes);
              getContext().getLog().error("A compaction failed. The node tries again", failure);
              return new StepFailed();
            });
    return this;
  }

  private Behavior<Command> pause() {
    timers.startSingleTimer(new PauseEnded(), dependencies.pause());
    return this;
  }
}
