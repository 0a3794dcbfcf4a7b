package io.gramme.http;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.RequestFailure;
import io.gramme.documents.RestoreMark;
import io.gramme.service.data.Buckets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Bucket properties in memory, with the types {@code default} and {@code siblings}. */
public final class MemoryBuckets implements Buckets {

  private final Map<Bucket, Map<String, Object>> changes = new ConcurrentHashMap<>();
  private final Map<String, Map<String, Object>> types = new ConcurrentHashMap<>();

  volatile boolean hasMovingPartitions;
  volatile int members = 3;
  private volatile RestoreMark restoreMark = RestoreMark.NONE;

  @Override
  public Optional<BucketProperties> of(Bucket bucket) {
    return ofType(bucket.type()).map(type -> type.with(changes.getOrDefault(bucket, Map.of())));
  }

  @Override
  public Optional<BucketProperties> ofType(String type) {
    Map<String, Object> own = types.getOrDefault(type, Map.of());
    if (type.equals(Bucket.DEFAULT_TYPE))
      return Optional.of(BucketProperties.DEFAULT_TYPE.with(own));
    return type.equals("siblings") || types.containsKey(type)
        ? Optional.of(BucketProperties.NEW_TYPE.with(own))
        : Optional.empty();
  }

  @Override
  public CompletionStage<Changed> change(Bucket bucket, Map<String, Object> change) {
    changes.merge(
        bucket,
        change,
        (before, now) -> {
          Map<String, Object> both = new ConcurrentHashMap<>(before);
          both.putAll(now);
          return both;
        });
    return CompletableFuture.completedFuture(Changed.DONE);
  }

  @Override
  public SortedSet<String> types() {
    SortedSet<String> all = new TreeSet<>(types.keySet());
    all.add(Bucket.DEFAULT_TYPE);
    all.add("siblings");
    return all;
  }

  @Override
  public CompletionStage<Changed> createType(String type, Map<String, Object> values) {
    return types.containsKey(type)
        ? CompletableFuture.completedFuture(Changed.EXISTS)
        : changeType(type, values);
  }

  @Override
  public CompletionStage<Changed> changeType(String type, Map<String, Object> change) {
    Map<String, Object> all = new ConcurrentHashMap<>(types.getOrDefault(type, Map.of()));
    all.putAll(change);
    types.put(type, all);
    return CompletableFuture.completedFuture(Changed.DONE);
  }

  @Override
  public Map<String, Object> ownProperties(Bucket bucket) {
    return ownProperties().getOrDefault(bucket, Map.of());
  }

  @Override
  public Map<Bucket, Map<String, Object>> ownProperties() {
    return Map.copyOf(changes);
  }

  @Override
  public RestoreMark restoreMark() {
    return restoreMark;
  }

  @Override
  public CompletionStage<Marked> mark(RestoreMark from, RestoreMark to) {
    restoreMark = to;
    return CompletableFuture.completedFuture(Marked.DONE);
  }

  @Override
  public boolean isBehind() {
    return false;
  }

  @Override
  public int members() {
    return members;
  }

  @Override
  public boolean hasMovingPartitions() {
    return hasMovingPartitions;
  }

  @Override
  public int ringReplicas() {
    return 3;
  }

  @Override
  public CompletionStage<Changed> reset(Bucket bucket) {
    changes.remove(bucket);
    return CompletableFuture.completedFuture(Changed.DONE);
  }

  @Override
  public Set<RequestFailure> failuresOf(BucketProperties properties) {
    return Set.of();
  }
}
