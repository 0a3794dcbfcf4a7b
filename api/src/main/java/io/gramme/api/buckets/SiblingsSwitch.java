package io.gramme.api.buckets;

import io.gramme.api.buckets.PropertyOutcome.NotStored;
import io.gramme.api.buckets.PropertyOutcome.Reason;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.Buckets;
import io.gramme.service.listing.Listing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A change of properties that turns siblings off, or on again. Where there are keys, it needs
 * {@code force}: last-write-wins replaces versions by their times, and a replica that has missed
 * this shows them again as siblings.
 *
 * <p>A list omits a key whose newest version is a tombstone. Only the search before siblings are
 * turned off therefore finds all keys that can get hidden ones.
 *
 * @param keys from a quorum, because one replica can have missed all of them
 */
record SiblingsSwitch(Listing.Subject keys, boolean turnsOff) {

  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(10);

  /**
   * A bucket with so few keys needs no force to turn siblings off if none has any. The tests of
   * Riak's clients do that, and Protocol Buffers have no force.
   */
  private static final int MAX_READ_KEYS = 100;

  private static final String PRICE_OF_OFF =
      "Without siblings, a read returns only the newest sibling of a key, and the next write"
          + " discards the others. If you turn siblings on again, values that were replaced or"
          + " deleted meanwhile can return";
  private static final String PRICE_OF_ON =
      "With siblings, values that last-write-wins has hidden, replaced or deleted can return";

  /** Empty also for a bucket of the default type that has never had a choice of its own. */
  static Optional<SiblingsSwitch> of(
      Bucket bucket, BucketProperties before, BucketProperties after, Buckets buckets) {
    if (before.keepsSiblings() == after.keepsSiblings()) return Optional.empty();
    Map<String, Object> own = buckets.ownProperties(bucket);
    boolean isFirstChoice =
        after.keepsSiblings()
            && bucket.type().equals(Bucket.DEFAULT_TYPE)
            && !own.containsKey("allow_mult")
            && !own.containsKey("last_write_wins");
    return isFirstChoice
        ? Optional.empty()
        : Optional.of(new SiblingsSwitch(new Listing.Keys(bucket, true), before.keepsSiblings()));
  }

  /** Two properties decide, so a bucket that sets one can switch although its type does not. */
  static Optional<SiblingsSwitch> ofType(
      String type, BucketProperties before, BucketProperties after, Buckets buckets) {
    if (Stream.of("allow_mult", "last_write_wins")
        .allMatch(name -> Objects.equals(before.asMap().get(name), after.asMap().get(name))))
      return Optional.empty();
    Stream<Map<String, Object>> ofBuckets =
        buckets.ownProperties().entrySet().stream()
            .filter(it -> it.getKey().type().equals(type))
            .map(Map.Entry::getValue);
    return Stream.concat(Stream.of(Map.<String, Object>of()), ofBuckets)
        .filter(own -> before.with(own).keepsSiblings() != after.with(own).keepsSiblings())
        .findFirst()
        .map(own ->
            new SiblingsSwitch(
                new Listing.BucketNames(type, true), before.with(own).keepsSiblings()));
  }

  /** Stores the change only if it is certain that it hides no sibling, and reveals none. */
  CompletionStage<PropertyOutcome> ifHarmless(
      Listing listing, BulkRecords bulk, Supplier<CompletionStage<PropertyOutcome>> store) {
    int maxKeys = turnsOff && keys instanceof Listing.Keys ? MAX_READ_KEYS : 0;
    return new KeySearch(listing, keys)
        .run(maxKeys + 1, SEARCH_TIMEOUT)
        .thenCompose(outcome -> {
          if (outcome instanceof Listing.Page page) {
            if (page.names().size() > maxKeys) return hasKeys();
            if (page.next().isWhole())
              return page.names().isEmpty() ? store.get() : ifSingle(page.names(), bulk, store);
          }
          return refused(Reason.UNCONFIRMED, "cannot tell now whether it stores keys there");
        });
  }

  private CompletionStage<PropertyOutcome> ifSingle(
      List<Blob> names, BulkRecords bulk, Supplier<CompletionStage<PropertyOutcome>> store) {
    Bucket bucket = ((Listing.Keys) keys).bucket();
    return bulk.read(names.stream().map(name -> new Key(bucket, name)).toList())
        .thenCompose(agreed ->
            agreed.values().stream().filter(it -> it.size() <= 1).count() == names.size()
                ? store.get()
                : hasKeys());
  }

  private CompletionStage<PropertyOutcome> hasKeys() {
    return refused(Reason.CONFLICT, "stores keys there");
  }

  private CompletionStage<PropertyOutcome> refused(Reason reason, String finding) {
    return CompletableFuture.completedStage(
        new NotStored(
            reason,
            ("nothing was changed, because the ring %s. %s. Copy the keys to a new bucket, or accept"
                    + " this with props --force, over HTTP with force=true")
                .formatted(finding, turnsOff ? PRICE_OF_OFF : PRICE_OF_ON)));
  }
}
