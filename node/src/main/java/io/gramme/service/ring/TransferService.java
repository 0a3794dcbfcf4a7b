package io.gramme.service.ring;

import io.gramme.model.NodeId;
import io.gramme.service.NodeView;
import io.gramme.transfer.Transfers;
import io.gramme.transfer.TransfersView;
import io.gramme.transfer.TransfersView.Incoming;
import io.gramme.transfer.TransfersView.Outgoing;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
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
  public SortedMap<String, Object> tree() {
    TransfersView now = view.transfers();
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("paused", now.isPaused());
    tree.put("transfers", now.incoming().stream().map(TransferService::incoming).toList());
    tree.put("outgoing", outgoing(now.outgoing()));
    return tree;
  }

  private static SortedMap<String, Object> incoming(Incoming each) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("partition", each.partition());
    tree.put("from", each.from().stream().map(NodeId::value).collect(Collectors.joining(",")));
    tree.put("to", each.to().value());
    tree.put("stage", each.phase().name().toLowerCase(Locale.ROOT));
    tree.put("keys", each.keys());
    tree.put("bytes", each.bytes());
    tree.put("bytes_per_second", each.bytesPerSecond());
    tree.put("eta_seconds", each.etaSeconds());
    tree.put("last_error", each.lastError());
    return tree;
  }

  private static SortedMap<String, Object> outgoing(Outgoing outgoing) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("partitions_not_checked", outgoing.notChecked());
    tree.put("partitions_unfinished", outgoing.unfinished());
    tree.put("records_cleaned_up", outgoing.cleanedUp());
    tree.put("last_error", outgoing.lastError());
    return tree;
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
