package io.gramme.service.data;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Deadline;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.RequestFailure;
import io.gramme.documents.RestoreMark;
import io.gramme.request.coordination.forecast.Forecast;
import io.gramme.request.coordination.forecast.NodeConditions;
import io.gramme.service.NodeView;
import io.gramme.service.status.Admin;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** The bucket properties of this node's catalog, which gossip distributes to all members. */
public final class GossipedBuckets implements Buckets {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final NodeView view;
  private final ActorRef<BucketKeeper.Command> keeper;
  private final Scheduler scheduler;

  public GossipedBuckets(
      NodeView view, ActorRef<BucketKeeper.Command> keeper, Scheduler scheduler) {
    this.view = view;
    this.keeper = keeper;
    this.scheduler = scheduler;
  }

  @Override
  public Optional<BucketProperties> of(Bucket bucket) {
    return catalog().of(bucket);
  }

  @Override
  public Optional<BucketProperties> ofType(String type) {
    return catalog().ofType(type);
  }

  /** Callers ask only a node that {@linkplain Admin#isComplete is complete}. */
  private BucketCatalog catalog() {
    return view.catalog().orElseThrow();
  }

  @Override
  public CompletionStage<Changed> change(Bucket bucket, Map<String, Object> change) {
    return ask((deadline, replyTo) ->
        new BucketKeeper.Change(Scope.of(bucket), change, deadline, replyTo));
  }

  @Override
  public SortedSet<String> types() {
    return catalog().types();
  }

  @Override
  public CompletionStage<Changed> createType(String type, Map<String, Object> values) {
    return ask((deadline, replyTo) ->
        new BucketKeeper.Create(Scope.ofType(type), values, deadline, replyTo));
  }

  @Override
  public CompletionStage<Changed> changeType(String type, Map<String, Object> change) {
    return ask((deadline, replyTo) ->
        new BucketKeeper.Change(Scope.ofType(type), change, deadline, replyTo));
  }

  @Override
  public Map<Bucket, Map<String, Object>> ownProperties() {
    BucketCatalog catalog = catalog();
    Map<Bucket, Map<String, Object>> all = new HashMap<>();
    for (Scope scope : catalog.entries().keySet())
      if (!scope.isType())
        all.put(new Bucket(scope.type(), scope.bucket()), catalog.ownProperties(scope));
    all.values().removeIf(Map::isEmpty);
    return all;
  }

  @Override
  public Map<String, Object> ownProperties(Bucket bucket) {
    return catalog().ownProperties(Scope.of(bucket));
  }

  @Override
  public int members() {
    return view.ring().orElseThrow().version().members().size();
  }

  @Override
  public boolean isBehind() {
    return view.isBehind(BucketKeeper.PATH);
  }

  @Override
  public boolean hasMovingPartitions() {
    return !view.ring().orElseThrow().isSettled();
  }

  @Override
  public int ringReplicas() {
    return view.ring().orElseThrow().version().replicas();
  }

  @Override
  public CompletionStage<Changed> reset(Bucket bucket) {
    return ask((deadline, replyTo) -> new BucketKeeper.Reset(Scope.of(bucket), deadline, replyTo));
  }

  @Override
  public RestoreMark restoreMark() {
    return view.restoreMark();
  }

  @Override
  public CompletionStage<Marked> mark(RestoreMark from, RestoreMark to) {
    if (!view.writesFormat6()) return CompletableFuture.completedStage(Marked.UNCONFIRMED);
    Deadline deadline = Deadline.after(TIMEOUT, System::nanoTime);
    return AskPattern.<BucketKeeper.Command, CatalogKeeper.Outcome>ask(
            keeper,
            replyTo -> new BucketKeeper.Mark(from, to, deadline, replyTo),
            TIMEOUT,
            scheduler)
        .handle((outcome, failure) -> {
          if (outcome instanceof BucketKeeper.OtherMark) return Marked.OTHER_MARK;
          boolean isDone = outcome instanceof CatalogKeeper.Done;
          // The keeper does not wait for a peer that becomes unreachable.
          boolean suffices =
              to.stage() == RestoreMark.Stage.CHECKING
                  ? isDone && reachesAll()
                  : isDone || outcome instanceof CatalogKeeper.Unconfirmed;
          return suffices ? Marked.DONE : Marked.UNCONFIRMED;
        });
  }

  private boolean reachesAll() {
    Set<NodeId> missing = new HashSet<>(view.ring().orElseThrow().participants());
    view.self().ifPresent(self -> missing.remove(self.id()));
    return view.peers().reachable().containsAll(missing);
  }

  private CompletionStage<Changed> ask(
      BiFunction<Deadline, ActorRef<CatalogKeeper.Outcome>, BucketKeeper.Command> command) {
    Deadline deadline = Deadline.after(TIMEOUT, System::nanoTime);
    return AskPattern.<BucketKeeper.Command, CatalogKeeper.Outcome>ask(
            keeper, replyTo -> command.apply(deadline, replyTo), TIMEOUT, scheduler)
        .handle((outcome, failure) -> {
          // Gossip brings the change to peers that have not confirmed it.
          if (outcome instanceof CatalogKeeper.Done || outcome instanceof CatalogKeeper.Unconfirmed)
            return Changed.DONE;
          if (failure != null || outcome instanceof BucketKeeper.DeadlinePassed)
            return Changed.TIMED_OUT;
          if (outcome instanceof BucketKeeper.TypeExists) return Changed.EXISTS;
          if (outcome instanceof BucketKeeper.TooManyRemovals) return Changed.TOO_MANY_REMOVALS;
          if (outcome instanceof BucketKeeper.TooManyResets) return Changed.TOO_MANY_RESETS;
          if (outcome instanceof BucketKeeper.CatalogFull) return Changed.TOO_MANY;
          return changed((CatalogKeeper.NotStored) outcome);
        });
  }

  private static Changed changed(CatalogKeeper.NotStored notStored) {
    return switch (notStored.reason()) {
      case NOT_ENCODABLE -> Changed.NOT_ENCODABLE;
      case WRITE_FAILED -> Changed.WRITE_FAILED;
      case DISK_FULL -> Changed.DISK_FULL;
    };
  }

  @Override
  public Set<RequestFailure> failuresOf(BucketProperties properties) {
    if (properties.isConsistent()) return Set.of();
    return view.ring()
        .filter(ring -> ring.version().members().size() < properties.replicas())
        .map(ring ->
            new Forecast(ring, NodeConditions.healthy(ring.participants())).of(properties).keySet())
        .orElse(Set.of());
  }
}
