package io.gramme.service.backup;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.ringstate.AddressBook;
import io.gramme.core.ring.Ring;
import io.gramme.documents.ImportedRecords;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintProtocol.RequireRepair;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.data.AwaitedRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Imports the records of a backup into the ring. All reachable replicas merge each record, and a
 * quorum of primaries must store it, or more if the writes of its bucket need more. A range repair
 * is recorded for each other replica. The import creates no versions, and discards no siblings that
 * it receives. A conditional batch goes to consensus rounds.
 *
 * @param view holds the ring, the buckets and the peers
 * @param coordinators run the merges of a batch as one request
 * @param awaited ends a request that its coordinator loses
 * @param hints ref of this node's hints, which record range repairs
 * @param admission grants slices for background work
 * @param rounds implements {@link ConditionalWrites#write}
 * @param counter adds merged records to the rate of writes; consensus rounds count themselves.
 *     Imports are no part of the latency of clients, by which admission control would slow them for
 *     their own load
 * @param system the actor system
 */
public record RecordImport(
    NodeView view,
    ActorRef<Coordinators.Command> coordinators,
    AwaitedRequests awaited,
    ActorRef<HintProtocol.Command> hints,
    ActorRef<Admission.Command> admission,
    BiFunction<RecordBatch, Duration, CompletionStage<List<Optional<Refusal>>>> rounds,
    IntConsumer counter,
    ActorSystem<?> system) {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(10);

  /** Implements {@link Backups#take}. */
  public CompletionStage<AdminResult> take(RecordBatch batch, BatchTerms terms) {
    Optional<Ring> ring = view.ring().filter(known -> view.membershipStatus().mayServe());
    Optional<BucketCatalog> catalog = view.catalog();
    if (ring.isEmpty() || catalog.isEmpty())
      return CompletableFuture.completedStage(
          AdminResult.refused("this node cannot import records: " + view.whyNotReady()));
    List<PendingRecord> records = new ArrayList<>();
    for (RecordBatch.Item item : batch.items()) {
      Optional<BucketProperties> bucket = catalog.get().of(item.key().bucket());
      if (bucket.isEmpty())
        return CompletableFuture.completedStage(
            AdminResult.refused(
                "there is no bucket type "
                    + item.key().bucket().type()
                    + " in this ring: create it with its old properties, then continue"));
      Optional<String> problem =
          new BucketFit(item, bucket.get(), batch.isConditional(), view.writesFormat6()).problem();
      if (problem.isPresent())
        return CompletableFuture.completedStage(AdminResult.refused(problem.get()));
      records.add(new PendingRecord(item, ring.get(), bucket.get(), terms.isSynced()));
    }
    if (batch.isConditional())
      return whenAdmitted(
          batch,
          () ->
              within(
                  ROUND_TIMEOUT,
                  terms,
                  left -> rounds.apply(batch, left).thenApply(this::conditionalResult)));
    return whenAdmitted(
        batch, () -> within(TIMEOUT, terms, left -> all(records, terms.isConfirmation(), left)));
  }

  private CompletionStage<AdminResult> whenAdmitted(
      RecordBatch batch, Supplier<CompletionStage<AdminResult>> work) {
    return admitted(batch.slices())
        .thenCompose(
            isAdmitted -> isAdmitted ? work.get() : noAnswer("the admission control of this node"));
  }

  private CompletionStage<AdminResult> within(
      Duration timeout, BatchTerms terms, Function<Duration, CompletionStage<AdminResult>> work) {
    long leftMillis = Math.min(timeout.toMillis(), terms.untilMillis() - view.nowMillis());
    return leftMillis > 0
        ? work.apply(Duration.ofMillis(leftMillis))
        : noAnswer("this node, which has received the batch after its deadline,");
  }

  private CompletionStage<Boolean> admitted(int slices) {
    return AskPattern.<Admission.Command, Admission.Answer>ask(
            admission,
            replyTo -> new Admission.Ask(WorkKind.TRANSFER, slices, TIMEOUT, replyTo),
            TIMEOUT,
            system.scheduler())
        .handle((answer, failure) -> failure == null && answer instanceof Admission.Granted);
  }

  private static CompletionStage<AdminResult> noAnswer(String who) {
    return CompletableFuture.completedStage(new AdminResult.NoAnswer(who));
  }

  /** The request counts no bytes, because the port has reserved those of the batch or range. */
  private CompletionStage<AdminResult> all(
      List<PendingRecord> records, boolean isConfirmation, Duration timeout) {
    return awaited.ask(
        timeout,
        new AdminResult.NoAnswer("this node"),
        replyTo -> {
          Runnable onEnded = () -> replyTo.accept(result(records, isConfirmation));
          coordinators.tell(
              new Coordinators.Run(
                  timeout,
                  0,
                  Trace.NONE,
                  (host, request) ->
                      new ImportCoordinator(host, request, records, isConfirmation, onEnded),
                  why ->
                      replyTo.accept(new AdminResult.NoAnswer("this node, which is overloaded,"))));
        });
  }

  private AdminResult result(List<PendingRecord> records, boolean isConfirmation) {
    List<PendingRecord> incomplete = records.stream().filter(PendingRecord::isIncomplete).toList();
    List<RequireRepair> repairs =
        incomplete.stream().flatMap(PendingRecord::repairs).distinct().toList();
    repairs.forEach(hints::tell);
    Optional<PendingRecord> failed =
        incomplete.stream().filter(each -> !each.hasQuorum()).findFirst();
    if (failed.isPresent()) return failed.get().failure();
    if (!isConfirmation) counter.accept(records.size());
    return imported(
        records.size(),
        repairs.stream().map(each -> each.target().value()).distinct().sorted().toList());
  }

  /** An unknown outcome is no success. */
  private AdminResult conditionalResult(List<Optional<Refusal>> outcomes) {
    List<Refusal> refusals = outcomes.stream().flatMap(Optional::stream).toList();
    return refusals.stream().allMatch(Refusal.ConditionFailed.class::isInstance)
        ? imported(outcomes.size() - refusals.size(), List.of())
        : new AdminResult.NoAnswer("a majority of the replicas of a consistent key");
  }

  private AdminResult imported(int records, List<String> pendingRepair) {
    return new AdminResult.Done(
        new ImportedRecords(
            "Imported " + records + " records.",
            records,
            pendingRepair,
            view.self().map(self -> self.directoryId() + "." + self.startCount()),
            records == 0 ? view.ring().map(this::directories) : Optional.empty()));
  }

  private List<String> directories(Ring ring) {
    AddressBook addresses = view.state().addresses();
    return ring.participants().stream()
        .flatMap(member -> addresses.of(member).stream())
        .map(NodeAddress::directoryId)
        .toList();
  }
}
