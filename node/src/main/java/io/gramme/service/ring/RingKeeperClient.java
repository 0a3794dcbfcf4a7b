package io.gramme.service.ring;

import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.core.model.Deadline;
import io.gramme.service.AdminResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Sends commands to the {@code RingKeeper} of this node and returns futures.
 *
 * @param keeper ref of the actor
 * @param scheduler of the actor system
 */
record RingKeeperClient(ActorRef<RingProtocol.Command> keeper, Scheduler scheduler) {

  /** For a plan, the keeper collects reports from all nodes. The timeout exceeds this time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final String KEEPER = "the ring keeper of this node";

  /** The reply of the keeper; empty after a timeout. */
  record Reply(Optional<RingProtocol.Outcome> outcome) {

    /** The result for the operator. The function describes a success. */
    AdminResult result(Function<RingProtocol.Outcome, Record> success) {
      if (outcome.isEmpty()) return new AdminResult.NoAnswer(KEEPER);
      RingProtocol.Outcome reply = outcome.get();
      if (reply instanceof RingProtocol.RingAdopted
          || reply instanceof RingProtocol.SnapshotRead
          || reply instanceof RingProtocol.ChangesStaged
          || reply instanceof RingProtocol.Planned)
        return new AdminResult.Done(success.apply(reply));
      if (reply instanceof RingProtocol.Refused refused)
        return new AdminResult.Refused(refused.reasons());
      if (reply instanceof RingProtocol.NotStored notStored)
        return new AdminResult.NotStored(notStored.reason());
      return new AdminResult.NoAnswer(((RingProtocol.Unconfirmed) reply).arbiter());
    }
  }

  /** Sends a command that must not begin after this client has stopped waiting. */
  CompletionStage<Reply> order(
      BiFunction<Deadline, ActorRef<RingProtocol.Outcome>, RingProtocol.Order> order) {
    Deadline deadline = Deadline.after(TIMEOUT, System::nanoTime);
    return ask(replyTo -> order.apply(deadline, replyTo));
  }

  /** Sends a command. The stage never completes exceptionally. */
  CompletionStage<Reply> ask(
      Function<ActorRef<RingProtocol.Outcome>, RingProtocol.Command> command) {
    return AskPattern.<RingProtocol.Command, RingProtocol.Outcome>ask(
            keeper, command::apply, TIMEOUT, scheduler)
        .handle((outcome, failure) -> new Reply(Optional.ofNullable(outcome)));
  }
}
