package io.gramme.service.bulk;

import com.google.common.collect.Lists;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.ring.Ring;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.BatchTerms;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.data.AwaitedRequests;
import io.gramme.service.data.KeyValue;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends the requests of {@link BulkReads} to the coordinators. Tombstones take the way of an
 * import, so each batch of them waits for a slice of admission control.
 */
public final class CoordinatedBulk implements BulkRecords {

  /** A delete begins no batch after this time, so that it ends before the timeout of its client. */
  private static final Duration LAST_BATCH = Duration.ofSeconds(5);

  /** What a read has returned must not reach a replica after a later delete is reaped. */
  private static final Duration CONFIRMATION = Duration.ofSeconds(15);

  /**
   * The iterators of clients end at the first error, so a page of a walk outlasts a change of the
   * ring. It begins no read after this time.
   */
  private static final Duration LAST_SLICE = Duration.ofSeconds(2);

  private static final Executor AFTER_PAUSE =
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

  private final NodeId self;
  private final NodeView view;
  private final ActorRef<Coordinators.Command> coordinators;
  private final AwaitedRequests awaited;
  private final Backups imports;
  private final NodeStats stats;
  private final ChosenDeletes chosenDeletes;
  private final SecureRandom writerIds = new SecureRandom();

  public CoordinatedBulk(
      NodeId self,
      NodeView view,
      ActorRef<Coordinators.Command> coordinators,
      AwaitedRequests awaited,
      Backups imports,
      KeyValue store,
      NodeStats stats) {
    this.stats = stats;
    this.chosenDeletes =
        new ChosenDeletes(
            key -> store.unmeasured().getState(key, ReadOptions.defaults(CONFIRMATION)));
    this.self = self;
    this.view = view;
    this.coordinators = coordinators;
    this.awaited = awaited;
    this.imports = imports;
  }

  @Override
  public Quorum readQuorum(Bucket bucket) {
    return view.catalog()
        .flatMap(all -> all.of(bucket))
        .map(it -> it.atLeastQuorum(Quorum.DEFAULT))
        .orElse(Quorum.QUORUM);
  }

  @Override
  public CompletionStage<Map<Key, Siblings>> read(List<Key> keys) {
    return ask(
        Map.of(), replyTo -> reads(keys.get(0).bucket()).map(it -> it.ofKeys(keys, replyTo)));
  }

  @Override
  public CompletionStage<AgreedReads> readFor(List<Key> keys, ReadOptions options) {
    Optional<BulkReads> reads =
        keys.size() < MIN_KEYS ? Optional.empty() : reads(keys.getFirst().bucket());
    if (reads.isEmpty()) return CompletableFuture.completedStage(AgreedReads.NONE);
    Duration overdue = view.lateness().overdueAfter(Lateness.Work.READ, nearestFirst());
    var slices = new ClientReads(reads.get(), coordinators::tell, stats.reads(), options, overdue);
    return awaited.ask(
        options.timeout().dividedBy(2),
        AgreedReads.NONE,
        replyTo -> slices.run(keys).thenAccept(replyTo));
  }

  @Override
  public CompletionStage<Map<Key, Siblings>> readConfirmed(List<Key> keys) {
    long readMillis = view.nowMillis();
    Optional<BulkReads> reads = reads(keys.get(0).bucket());
    if (reads.isEmpty()) return CompletableFuture.completedStage(Map.of());
    CompletionStage<Map<Key, Siblings>> agreed =
        ask(Map.of(), replyTo -> reads.map(it -> it.ofStoredKeys(keys, replyTo)));
    return agreed.thenCompose(stored -> {
      List<RecordBatch.Item> items = new ArrayList<>();
      stored.forEach((key, siblings) -> {
        if (!siblings.isEmpty()) items.add(new RecordBatch.Item(key, siblings));
      });
      return confirm(items, readMillis)
          .thenApply(isConfirmed -> isConfirmed ? reads.get().asRead(stored) : Map.of());
    });
  }

  @Override
  public CompletionStage<Boolean> confirm(List<RecordBatch.Item> read, long readMillis) {
    CompletionStage<Boolean> all = CompletableFuture.completedStage(true);
    if (read.isEmpty() || isConsistent(read.get(0).key().bucket())) return all;
    BatchTerms terms = BatchTerms.ofConfirmation(readMillis + CONFIRMATION.toMillis());
    for (List<RecordBatch.Item> items : Lists.partition(read, RecordBatch.MAX_ITEMS))
      all =
          all.thenCombine(
              imports.take(new RecordBatch(items), terms),
              (earlier, result) -> earlier && result instanceof AdminResult.Done);
    return all;
  }

  @Override
  public CompletionStage<Optional<Range>> confirmDeletes(Start start) {
    long readMillis = view.nowMillis();
    CompletionStage<Optional<RangeDeletes>> read =
        ask(
            Optional.empty(),
            replyTo ->
                rangeSituation(start)
                    .flatMap(it -> BulkReads.ofAnyType(it, start.bucket()))
                    .map(it -> it.ofDeletes(start.partition(), start.after(), replyTo)));
    return read.thenCompose(range ->
        range
            .map(it ->
                confirm(start.bucket(), it, readMillis)
                    .thenApply(isConfirmed -> Optional.of(isConfirmed ? it.others() : it.all())))
            .orElse(CompletableFuture.completedStage(Optional.empty())));
  }

  private CompletionStage<Boolean> confirm(Bucket bucket, RangeDeletes range, long readMillis) {
    return isConsistent(bucket)
        ? chosenDeletes.confirm(Lists.transform(range.deleted(), RecordBatch.Item::key))
        : confirm(range.deleted(), readMillis);
  }

  private boolean isConsistent(Bucket bucket) {
    return view.catalog().filter(it -> it.isConsistent(bucket.type())).isPresent();
  }

  private Optional<BulkReads.Situation> rangeSituation(Start start) {
    boolean exists = start.partition() < view.ring().map(Ring::partitions).orElse(0);
    return situation().filter(any -> exists);
  }

  @Override
  public CompletionStage<Optional<Range>> read(Start start) {
    return read(start, any -> true);
  }

  private CompletionStage<Optional<Range>> read(Start start, Predicate<BulkReads> isSuitable) {
    return ask(
        Optional.empty(),
        replyTo ->
            rangeSituation(start)
                .flatMap(it -> BulkReads.of(it, start.bucket()))
                .filter(it -> it.rangeBytes() > 0 && isSuitable.test(it))
                .map(it -> it.ofRange(start.partition(), start.after(), it.rangeBytes(), replyTo)));
  }

  @Override
  public CompletionStage<Optional<Deleted>> delete(Start start) {
    long readMillis = view.nowMillis();
    long lastBatchNanos = System.nanoTime() + LAST_BATCH.toNanos();
    return read(start, it -> it.allowsRangeDeletion() && view.writesFormat6())
        .thenCompose(range ->
            range
                .map(it -> new RangeDeletion(start.bucket(), it, readMillis, writerIds.nextLong()))
                .map(it -> merge(it, lastBatchNanos).thenApply(Optional::of))
                .orElse(CompletableFuture.completedStage(Optional.empty())));
  }

  private CompletionStage<Deleted> merge(RangeDeletion deletion, long lastBatchNanos) {
    RecordBatch batch = deletion.nextBatch();
    if (batch.items().isEmpty()) return CompletableFuture.completedStage(deletion.result(true));
    return imports
        .take(batch, BatchTerms.NONE)
        .thenCompose(result -> {
          boolean isStored = result instanceof AdminResult.Done;
          if (isStored) deletion.onStored(batch);
          return isStored && System.nanoTime() - lastBatchNanos < 0
              ? merge(deletion, lastBatchNanos)
              : CompletableFuture.completedStage(deletion.result(isStored));
        });
  }

  @Override
  public boolean canWalk() {
    return view.writesFormat6();
  }

  @Override
  public CompletionStage<Optional<Names>> walk(Walk walk) {
    long lastNanos = System.nanoTime() + LAST_SLICE.toNanos();
    return view.ring()
        .map(it ->
            fill(new CursorPage(it.partitions(), walk.cursor(), walk.count()), walk, lastNanos))
        .orElse(CompletableFuture.completedStage(Optional.empty()));
  }

  private CompletionStage<Optional<Names>> fill(CursorPage page, Walk walk, long lastNanos) {
    List<CursorPage.Ask> asks = page.asks();
    boolean isLate = System.nanoTime() - lastNanos > 0;
    if (asks.isEmpty() || isLate)
      return CompletableFuture.completedStage(
          Optional.of(page.page()).filter(any -> asks.isEmpty() || page.hasAdvanced()));
    Optional<BulkReads.Situation> node = situation();
    List<CompletableFuture<Optional<Slice>>> slices =
        asks.stream().map(ask -> slice(node, walk, ask).toCompletableFuture()).toList();
    return CompletableFuture.allOf(slices.toArray(CompletableFuture[]::new))
        .thenCompose(all ->
            page.onRead(slices.stream().map(CompletableFuture::join).toList())
                ? fill(page, walk, lastNanos)
                : CompletableFuture.completedStage(page)
                    .thenComposeAsync(same -> fill(same, walk, lastNanos), AFTER_PAUSE));
  }

  private CompletionStage<Optional<Slice>> slice(
      Optional<BulkReads.Situation> node, Walk walk, CursorPage.Ask part) {
    return ask(
        Optional.empty(),
        replyTo -> node.flatMap(it -> BulkReads.ofSlice(it, walk, part, replyTo)));
  }

  /**
   * @param none the result if there is no request, or if its coordinator loses it
   * @param request receives the callback for the result
   */
  private <T> CompletionStage<T> ask(
      T none, Function<Consumer<T>, Optional<Coordinators.Run>> request) {
    return awaited.ask(
        BulkReads.TIMEOUT,
        none,
        replyTo ->
            request.apply(replyTo).ifPresentOrElse(coordinators::tell, () -> replyTo.accept(none)));
  }

  private Optional<BulkReads> reads(Bucket bucket) {
    return situation().flatMap(it -> BulkReads.of(it, bucket));
  }

  private Optional<BulkReads.Situation> situation() {
    Optional<Ring> ring = view.ring().filter(known -> view.membershipStatus().mayServe());
    Optional<BucketCatalog> catalog = view.catalog();
    if (ring.isEmpty() || catalog.isEmpty()) return Optional.empty();
    return Optional.of(
        new BulkReads.Situation(
            ring.get(),
            catalog.get(),
            view.antiEntropy().raised(),
            nearestFirst(),
            view.clock().time()));
  }

  private List<NodeId> nearestFirst() {
    // Other threads change the distances, so each is read once.
    Map<NodeId, Long> ranks = new HashMap<>();
    for (Peers.Peer peer : view.peers().byId().values())
      ranks.put(peer.id(), view.lateness().distanceRank(peer.id()));
    ranks.put(self, -1L);
    List<NodeId> members = new ArrayList<>(ranks.keySet());
    members.sort(Comparator.comparing(ranks::get));
    return members;
  }
}
