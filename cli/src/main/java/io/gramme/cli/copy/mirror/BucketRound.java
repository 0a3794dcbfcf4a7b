package io.gramme.cli.copy.mirror;

import com.google.common.collect.Lists;
import io.gramme.cli.copy.importing.ExistingKeys;
import io.gramme.cli.copy.importing.FollowingCopy;
import io.gramme.cli.copy.importing.Outcome;
import io.gramme.cli.copy.mirror.Progress.Place;
import io.gramme.cli.copy.mirror.Progress.Unlisted;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords.KeyPage;
import io.gramme.cli.copy.records.SmallBuckets;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordBatch;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of a round for one bucket: it collects names, and then copies their keys. Each method
 * throws {@link StoppedException} if a request fails. One thread collects, and several copy.
 */
final class BucketRound {

  /** While a member is down and clients write, no page is complete or empty. */
  private static final Duration LONGEST_COLLECTION = Duration.ofSeconds(2);

  /** So many threads collect or copy at once. */
  private static final int THREADS = 8;

  /** Each part costs two further requests. */
  private static final int MAX_PART = 8 * RecordBatch.SLICE_ITEMS;

  /** Some keys that one thread copies. */
  record Part(BucketRound round, List<Key> keys, ExistingKeys existing) {}

  private final Link link;
  private final Bucket bucket;
  private final Place before;
  private final SourceFeed feed;
  private final Set<Key> changed = new LinkedHashSet<>();
  private final Set<Key> listed = new LinkedHashSet<>();
  private Place after;
  private boolean isFeedComplete;
  private boolean hasBacklog;
  private boolean isRead;
  private Optional<String> rejection = Optional.empty();
  private volatile boolean hasFailed;

  BucketRound(Link link, Bucket bucket, Place place) {
    this.link = link;
    this.bucket = bucket;
    this.before = place;
    this.after = place;
    this.feed = new SourceFeed(link.source().session(), bucket);
  }

  /** Reads at least one page, also without room, because the source then checks the cursor. */
  void readFeed(NameBudget budget) {
    try {
      readPages(budget);
    } catch (SourceFeed.RejectedCursorException e) {
      rejection = Optional.of(e.getMessage());
      changed.clear();
      after = before;
      isRead = false;
      hasBacklog = false;
    }
  }

  private void readPages(NameBudget budget) throws SourceFeed.RejectedCursorException {
    long endNanos = System.nanoTime() + LONGEST_COLLECTION.toNanos();
    SourceFeed.Page page;
    do {
      int max = Math.max(1, Math.min(SourceFeed.MAX_KEYS, budget.room() / THREADS));
      page = feed.after(after.cursor(), max);
      budget.spend(page.keys());
      changed.addAll(page.keys());
      after = after.withCursor(page.cursor());
      isRead = true;
      isFeedComplete = page.isComplete();
      hasBacklog = !isFeedComplete && page.keys().size() == max;
    } while (!isFeedComplete
        && !page.keys().isEmpty()
        && budget.room() >= THREADS * RecordBatch.SLICE_ITEMS
        && System.nanoTime() - endNanos < 0);
  }

  /** Adds keys that an earlier round could not copy. */
  void retry(List<Key> keys) {
    changed.addAll(keys);
  }

  /** Whether its next request would begin a list of this site. */
  boolean beginsListOf(Site site) {
    return isRead
        && after.lists() != Unlisted.NONE
        && after.continuation().isEmpty()
        && site == listedSite();
  }

  private Site listedSite() {
    return after.lists() == Unlisted.TARGET ? link.target() : link.source();
  }

  /** Takes the whole list that it {@linkplain #beginsListOf begins}. */
  void onListed(SmallBuckets.Listed small, NameBudget budget) {
    onPage(new KeyPage(small.keys(), ""), small.hasDeletes(), budget);
  }

  void readLists(NameBudget budget) {
    while (after.lists() != Unlisted.NONE && budget.room() > 0)
      onPage(
          listedSite().records().keys(bucket, after.continuation(), budget.room()), true, budget);
  }

  private void onPage(KeyPage page, boolean mayHaveDeletes, NameBudget budget) {
    // The list omits a key whose delete by an earlier round has missed its quorum.
    if (mayHaveDeletes && after.lists() == Unlisted.TARGET && page.continuation().isEmpty())
      link.target().records().confirmDeletes(bucket, listedBefore -> {});
    budget.spend(page.keys());
    page.keys().stream().filter(key -> !changed.contains(key)).forEach(listed::add);
    after = after.afterPage(page.continuation());
    hasBacklog = true;
  }

  /** Each key is in one part, because a run writes a key once. */
  List<Part> parts() {
    return Stream.concat(parts(changed, ExistingKeys.REWRITE), parts(listed, ExistingKeys.FOLLOW))
        .toList();
  }

  private Stream<Part> parts(Set<Key> keys, ExistingKeys existing) {
    int batches = keys.size() / (THREADS * RecordBatch.SLICE_ITEMS) + 1;
    return Lists.partition(List.copyOf(keys), Math.min(MAX_PART, batches * RecordBatch.SLICE_ITEMS))
        .stream()
        .map(some -> new Part(this, some, existing));
  }

  /**
   * Copies a part. A source that is wiped or restored returns records without any error, so its
   * feed must accept the cursor between each read and the writes that follow from it.
   *
   * @param checkTarget throws if the mirror must not write any more
   */
  List<Outcome> copy(Part part, FollowingCopy run, Runnable checkTarget) {
    if (hasFailed) return List.of();
    Runnable afterReads =
        () -> {
          requireCursor();
          checkTarget.run();
        };
    try {
      BucketProperties properties = propertiesAtTarget();
      if (properties.isConsistent()) link.folder().lateWrites().requireNone();
      return run.copy(
          SourceReads.entries(link.source().records(), part.keys(), afterReads),
          properties,
          part.existing());
    } catch (StoppedException e) {
      hasFailed = true;
      throw e;
    }
  }

  /** The next round decides what a rejection means. */
  private void requireCursor() {
    try {
      feed.after(after.cursor(), 1);
    } catch (SourceFeed.RejectedCursorException e) {
      throw new StoppedException(
          Exit.REFUSED, "The source has rejected a cursor: " + e.getMessage());
    }
  }

  private BucketProperties propertiesAtTarget() {
    return new RingProperties(link.target().session())
        .read(Scope.of(bucket))
        .orElseThrow(() ->
            new StoppedException(
                Exit.REFUSED, "The target has no bucket type " + bucket.type() + "."));
  }

  Bucket bucket() {
    return bucket;
  }

  /** Where the next round continues. After a failure, it collects the same names again. */
  Place place() {
    return hasFailed ? before : after;
  }

  /** Whether the source has accepted the cursor in this round. */
  boolean isRead() {
    return isRead;
  }

  /** Why the source cannot continue the feed. */
  Optional<String> rejection() {
    return rejection;
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Whether the target has everything from before this round, or the bucket is a conflict. */
  boolean isComplete() {
    if (rejection.isPresent()) return true;
    return !hasFailed && isFeedComplete && after.lists() == Unlisted.NONE;
  }

  /** Whether it has copied keys of a list, or as many changes as it had room for. */
  boolean hasBacklog() {
    return !hasFailed && hasBacklog;
  }

  boolean hasNames() {
    return !changed.isEmpty() || !listed.isEmpty();
  }
}
