package io.gramme.repair.transfer;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.ring.ReplicaCountRange;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.repair.transfer.Checkpoint.Stored;
import io.gramme.replica.vnode.TransferProtocol;
import io.gramme.replica.vnode.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Streams a partition from another node into this node's replica. Each page of records needs a
 * slice from admission control. The stream fetches the next page while it stores the current one.
 * Back-pressure limits the fetch to the speed of this node's disk.
 *
 * @param partition to fetch
 * @param range replica counts of the keys to fetch
 * @param here ref of this node's vnodes
 * @param there ref of the source's vnodes
 * @param settings limits of a page and timeout of a request
 * @param wallMillis the wall clock, for deadlines
 */
record RecordStream(
    ActorSystem<?> system,
    int partition,
    ReplicaCountRange range,
    ActorRef<VnodeProtocol.Command> here,
    ActorRef<VnodeProtocol.Command> there,
    ActorRef<Admission.Command> admission,
    TransferSettings settings,
    LongSupplier wallMillis) {

  private static final int MERGES_AT_ONCE = 8;

  /** Admission control grants few slices under high load. */
  private static final Duration TIMEOUT_FOR_SLICES = Duration.ofMinutes(1);

  /** Receives the stored pages in order, and a failure. The stream calls it on any thread. */
  interface Listener {
    void stored(Stored slice);

    void failed(String why);
  }

  /** A node rejected a request or sent an unexpected reply. */
  private static final class UnexpectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnexpectedException(String message) {
      super(message);
    }
  }

  /**
   * Starts the stream. The switch stops it; after that, the listener can only receive a failure.
   */
  UniqueKillSwitch run(Blob after, Listener listener) {
    Pair<UniqueKillSwitch, CompletionStage<Done>> running =
        Source.unfoldAsync(Optional.of(after), this::next)
            .viaMat(KillSwitches.single(), Keep.right())
            .buffer(1, OverflowStrategy.backpressure())
            .mapAsync(1, this::store)
            .toMat(Sink.foreach(listener::stored), Keep.both())
            .run(system);
    running
        .second()
        .whenComplete(
            (done, failure) -> {
              if (failure != null) listener.failed(message(failure));
            });
    return running.first();
  }

  /**
   * Fetches the next page and returns it with the position of the following page.
   *
   * @param from start of the page; empty after the last page
   */
  private CompletionStage<Optional<Pair<Optional<Blob>, RecordPage>>> next(Optional<Blob> from) {
    if (from.isEmpty()) return CompletableFuture.completedFuture(Optional.empty());
    return admitted()
        .thenCompose(granted -> fetch(from.get()))
        .thenApply(
            page ->
                Optional.of(
                    Pair.create(Optional.of(page.last()).filter(last -> !page.isEnd()), page)));
  }

  private CompletionStage<Admission.Granted> admitted() {
    CompletionStage<Admission.Answer> answer =
        AskPattern.ask(
            admission,
            replyTo -> new Admission.Ask(WorkKind.TRANSFER, replyTo),
            TIMEOUT_FOR_SLICES,
            system.scheduler());
    return answer.thenApply(
        each -> {
          if (each instanceof Admission.Granted granted) return granted;
          throw new UnexpectedException("the queue for background work on this node is full");
        });
  }

  private CompletionStage<RecordPage> fetch(Blob after) {
    return ask(
            there,
            replyTo ->
                new TransferProtocol.FetchRecords(
                    0,
                    partition,
                    after,
                    settings.sliceBytes(),
                    range.minReplicas(),
                    range.maxReplicas(),
                    deadline(),
                    replyTo))
        .thenApply(reply -> expected(RecordPage.class, reply));
  }

  /**
   * Stores the records of a page. The last record is written synced after all others, which also
   * syncs these.
   */
  private CompletionStage<Stored> store(RecordPage page) {
    List<RecordCopy> copies = page.copies();
    var stored =
        new Stored(page.last(), page.isEnd(), copies.size(), page.bytes(), page.bytesLeft());
    if (copies.isEmpty()) return CompletableFuture.completedFuture(stored);
    int last = copies.size() - 1;
    return Source.from(copies.subList(0, last))
        .mapAsync(MERGES_AT_ONCE, copy -> merge(copy, Durability.OS))
        .run(system)
        .thenCompose(done -> merge(copies.get(last), Durability.SYNC))
        .thenApply(done -> stored);
  }

  private CompletionStage<VnodeProtocol.Stored> merge(RecordCopy copy, Durability durability) {
    return ask(
            here,
            replyTo ->
                new VnodeProtocol.Merge(
                    0,
                    partition,
                    copy.key(),
                    copy.siblings(),
                    copy.policy(),
                    MergeCause.TRANSFER,
                    durability,
                    deadline(),
                    replyTo))
        .thenApply(reply -> expected(VnodeProtocol.Stored.class, reply));
  }

  private CompletionStage<Reply> ask(
      ActorRef<VnodeProtocol.Command> ref,
      Function<ActorRef<Reply>, VnodeProtocol.Command> command) {
    return AskPattern.ask(ref, command::apply, settings.timeout(), system.scheduler());
  }

  private static <T extends Reply> T expected(Class<T> type, Reply reply) {
    if (type.isInstance(reply)) return type.cast(reply);
    if (reply instanceof Refused refused)
      throw new UnexpectedException(refused.from() + " rejected the request: " + refused.why());
    throw new UnexpectedException(reply.from() + " sent an unexpected reply");
  }

  private long deadline() {
    return wallMillis.getAsLong() + settings.timeout().toMillis();
  }

  private static String message(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) cause = cause.getCause();
    return cause instanceof UnexpectedException ? cause.getMessage() : "no reply: " + cause;
  }
}
