package io.gramme.service.ring;

import io.gramme.documents.TransferStatus;
import io.gramme.repair.transfer.Transfers;
import io.gramme.repair.transfer.TransfersView;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Reports, pauses and resumes the transfers of this node.
 *
 * @param view holds the current transfers
 * @param transfers the actor for all transfers of this node
 * @param scheduler of the actor system
 */
public record TransferService(
    NodeView view, ActorRef<Transfers.Command> transfers, Scheduler scheduler)
    implements TransferControl {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Override
  public TransferStatus status() {
    return view.reports().transfers().document();
  }

  @Override
  public CompletionStage<Boolean> pause(boolean isPaused) {
    return AskPattern.<Transfers.Command, TransfersView>ask(
            transfers,
            replyTo -> isPaused ? new Transfers.Pause(replyTo) : new Transfers.Resume(replyTo),
            TIMEOUT,
            scheduler)
        .handle((now, failure) -> failure == null && now.isPaused() == isPaused);
  }
}
