package io.gramme.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.event.Logging;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Reads a new journal and its snapshots, to check the settings of both. */
final class JournalProbe extends EventSourcedBehavior<Void, String, String> {

  /** A journal that cannot start only logs an error. Other errors do not prevent the read. */
  private static final long SECONDS_AFTER_ERROR = 2;

  private final CompletableFuture<Void> isRead;

  private JournalProbe(CompletableFuture<Void> isRead) {
    super(PersistenceId.ofUniqueId("probe"));
    this.isRead = isRead;
  }

  /**
   * Creates the guardian of an actor system.
   *
   * @param isRead completes when the journal was read, or with the exception that prevents it
   */
  static Behavior<Logging.Error> create(CompletableFuture<Void> isRead) {
    return Behaviors.setup(context -> {
      Adapter.toClassic(context.getSystem())
          .eventStream()
          .subscribe(Adapter.toClassic(context.getSelf()), Logging.Error.class);
      context.watch(context.spawn(new JournalProbe(isRead), "journal"));
      return Behaviors.receive(Logging.Error.class)
          .onAnyMessage(error -> {
            CompletableFuture.delayedExecutor(SECONDS_AFTER_ERROR, TimeUnit.SECONDS)
                .execute(() -> isRead.completeExceptionally(error.cause()));
            return Behaviors.same();
          })
          .onSignal(
              ChildFailed.class,
              failed -> {
                isRead.completeExceptionally(failed.cause());
                return Behaviors.same();
              })
          .build();
    });
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Void, String, String> commandHandler() {
    return newCommandHandlerBuilder().forAnyState().build();
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return newEventHandlerBuilder().forAnyState().onAnyEvent((state, event) -> state);
  }

  @Override
  public SignalHandler<String> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), state -> isRead.complete(null))
        .onSignal(
            RecoveryFailed.class,
            (state, signal) -> isRead.completeExceptionally(signal.getFailure()))
        .build();
  }
}
