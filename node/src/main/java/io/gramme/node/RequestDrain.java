package io.gramme.node;

import io.gramme.request.consensus.ConsensusRequests;
import io.gramme.request.coordination.running.Coordinators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Announces an orderly stop to the other nodes. They stop to forward requests, and those that this
 * node has accepted end first: their outcome would be unknown to their clients.
 */
final class RequestDrain {
  private static final long MAX_SECONDS = 2;

  private RequestDrain() {}

  static void register(
      ActorSystem<?> system,
      ActorRef<Coordinators.Command> coordinators,
      ConsensusRequests consensus) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            "forwarded-requests",
            () -> {
              CompletableFuture<Void> drained = new CompletableFuture<>();
              consensus.stop();
              coordinators.tell(new Coordinators.Stop(drained));
              return drained
                  .thenApply(ended -> Done.getInstance())
                  .completeOnTimeout(Done.getInstance(), MAX_SECONDS, TimeUnit.SECONDS);
            });
  }
}
