package io.gramme.cli.copy.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys of the small buckets, for one pass over many buckets in their {@link Bucket#ORDER}. A
 * query of each would ask all partitions for a few keys.
 *
 * <p>It is only a faster way: after a failure, or if the pass skips most buckets of a type, the
 * command queries each of them. Not thread-safe.
 */
public final class SmallBuckets {

  /** A page costs about as much as this number of queries. */
  private static final int MIN_BUCKETS = 16;

  /**
   * What a quorum had in a bucket, at some time after the first call.
   *
   * @param keys in their order. It has each key with a value, and can have deleted ones
   * @param hasDeletes whether a replica has a deleted or expired key
   */
  public record Listed(List<Key> keys, boolean hasDeletes) {}

  private final Function<ObjectRequest, ObjectResponse> ring;
  private final NavigableSet<Bucket> wanted = new TreeSet<>(Bucket.ORDER);
  private final Map<Bucket, Optional<Listed>> page = new HashMap<>();
  private final Set<String> queriedTypes = new HashSet<>();

  /**
   * @param ring sends a request once
   */
  SmallBuckets(Function<ObjectRequest, ObjectResponse> ring, Collection<Bucket> buckets) {
    this.ring = ring;
    wanted.addAll(buckets);
  }

  /** Empty if the bucket needs a query. */
  public Optional<Listed> of(Bucket bucket) {
    if (!page.containsKey(bucket) && !queriedTypes.contains(bucket.type())) {
      page.clear();
      if (wantedFrom(bucket).limit(MIN_BUCKETS).count() == MIN_BUCKETS) read(bucket);
      if (page.size() < MIN_BUCKETS) queriedTypes.add(bucket.type());
    }
    return page.getOrDefault(bucket, Optional.empty());
  }

  private Stream<Bucket> wantedFrom(Bucket first) {
    return Stream.iterate(
        wanted.ceiling(first), it -> it != null && it.type().equals(first.type()), wanted::higher);
  }

  private void read(Bucket first) {
    String path =
        "/types/%s/small-buckets?from=%s".formatted(first.type(), PercentCode.encode(first.name()));
    ObjectResponse response = ring.apply(ObjectRequest.of("GET", path));
    JsonNode document = NodeResponse.of(response).tree();
    if (!response.isDone() || !document.has("keys")) return;
    Map<Blob, JsonNode> keys = new HashMap<>();
    document
        .path("keys")
        .properties()
        .forEach(it -> keys.put(PercentCode.decode(it.getKey()), it.getValue()));
    Set<Blob> deletes = RingRecords.names(document.path("deletes")).collect(Collectors.toSet());
    Set<Blob> large = RingRecords.names(document.path("large")).collect(Collectors.toSet());
    Optional<Blob> last =
        Optional.ofNullable(document.get("last")).map(it -> PercentCode.decode(it.asText()));
    wantedFrom(first)
        .takeWhile(bucket -> last.map(it -> bucket.name().compareTo(it) <= 0).orElse(true))
        .forEach(bucket -> {
          JsonNode names = keys.getOrDefault(bucket.name(), MissingNode.getInstance());
          Listed listed =
              new Listed(
                  RingRecords.names(names).map(name -> new Key(bucket, name)).toList(),
                  deletes.contains(bucket.name()));
          page.put(bucket, Optional.of(listed).filter(any -> !large.contains(bucket.name())));
        });
  }
}
