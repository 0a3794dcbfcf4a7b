package io.gramme.service.listing;

import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.service.listing.Coverage.Source;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import io.gramme.service.listing.Listing.Subject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;

/**
 * The protocol that creates one page of a listing. It reads each partition from one replica. If the
 * replica fails, is unverified or does not store all listed buckets, it tries the next one.
 *
 * <p>A page of keys ends when it is full. A bucket can have keys in any partition, so a page of
 * buckets reads all partitions and keeps the first names after the start position. With a quorum,
 * it reads further replicas of each partition, and unites their names.
 *
 * <p>Not thread-safe.
 */
public final class ListingRound {

  /** The next action of the caller. */
  sealed interface Step {}

  /** Read names from a replica, and call {@link #onListed} or {@link #onFailure}. */
  public record Ask(int partition, NodeId node, Blob after, int limit) implements Step {}

  public record Done(Page page) implements Step {}

  private final Position from;
  private final int max;
  private final int partitions;
  private final IntFunction<List<Source>> replicas;
  private final Optional<BiPredicate<Integer, Set<NodeId>>> quorum;
  private final Set<NodeId> read = new HashSet<>();
  private final boolean isOfBuckets;
  private final List<Blob> keys = new ArrayList<>();
  private final FirstNames buckets;
  private final List<Integer> uncovered = new ArrayList<>();
  private final Deque<Source> sources = new ArrayDeque<>();
  private final Deque<Source> unverified = new ArrayDeque<>();
  private int partition;
  private Blob after;
  private long keyBytes;
  private boolean acceptsUnverified;
  private boolean hasMore;

  /**
   * @param max maximum number of names
   * @param partitions number of partitions in the ring
   * @param replicas the reachable replicas of a partition, the best first
   */
  public ListingRound(
      Subject subject, Position from, int max, int partitions, IntFunction<List<Source>> replicas) {
    this(subject, from, max, partitions, replicas, Optional.empty());
  }

  /**
   * @param quorum whether these replicas suffice for a partition; empty if one does
   */
  ListingRound(
      Subject subject,
      Position from,
      int max,
      int partitions,
      IntFunction<List<Source>> replicas,
      Optional<BiPredicate<Integer, Set<NodeId>>> quorum) {
    this.quorum = quorum;
    this.from = from;
    this.max = max;
    this.partitions = partitions;
    this.replicas = replicas;
    this.isOfBuckets = !(subject instanceof Listing.Keys);
    this.buckets = new FirstNames(max, Listing.MAX_NAME_BYTES);
    beginPartition(from.partition(), from.after());
  }

  public Step next() {
    while (!isDone()) {
      if (!sources.isEmpty()) return new Ask(partition, sources.element().node(), after, limit());
      if (acceptsUnverified) nextPartition();
      else acceptUnverified();
    }
    return new Done(page());
  }

  /** The replica returned names. */
  public void onListed(List<Blob> more, Blob last, boolean isEnd, boolean isVerified) {
    boolean isComplete = isVerified && (quorum.isPresent() || sources.element().isComplete());
    if (!isComplete && !acceptsUnverified) {
      unverified.add(nextSource());
      return;
    }
    after = last;
    add(more);
    if (!isEnd && isOfBuckets && buckets.endsBefore(after)) {
      hasMore = true;
      onSourceRead();
    } else if (isEnd) {
      onSourceRead();
    }
  }

  private void onSourceRead() {
    read.add(nextSource().node());
    if (acceptsUnverified || quorum.map(it -> it.test(partition, read)).orElse(true))
      nextPartition();
  }

  /** Returns the current replica. In a quorum, the next one must show all of its own names. */
  private Source nextSource() {
    if (quorum.isPresent()) after = from.after();
    return sources.remove();
  }

  /** The replica rejected the request or did not reply. */
  void onFailure() {
    nextSource();
  }

  private void add(List<Blob> more) {
    if (isOfBuckets) {
      buckets.add(more);
      return;
    }
    keys.addAll(more);
    for (Blob name : more) keyBytes += name.size();
  }

  private boolean isDone() {
    boolean isFull = keys.size() >= max || keyBytes >= Listing.MAX_NAME_BYTES;
    return partition >= partitions || isFull;
  }

  private int limit() {
    return Math.min(ListNames.MAX_NAMES, max - keys.size());
  }

  private void beginPartition(int next, Blob after) {
    partition = next;
    this.after = after;
    acceptsUnverified = false;
    read.clear();
    sources.clear();
    unverified.clear();
    if (next < partitions) sources.addAll(replicas.apply(next));
  }

  private void nextPartition() {
    beginPartition(partition + 1, isOfBuckets ? from.after() : Blob.EMPTY);
  }

  /** No replica is verified and complete. The page uses the others and reports the partition. */
  private void acceptUnverified() {
    acceptsUnverified = true;
    uncovered.add(partition);
    sources.addAll(unverified);
    unverified.clear();
  }

  private Page page() {
    boolean isWhole = from.isWhole() && uncovered.isEmpty();
    if (!isOfBuckets)
      return new Page(
          keys, new Position(partition, after, isWhole), partition >= partitions, uncovered);
    List<Blob> all = buckets.sorted();
    Blob last = all.isEmpty() ? from.after() : all.get(all.size() - 1);
    boolean isEnd = !hasMore && !buckets.isFull();
    return new Page(all, new Position(0, last, isWhole), isEnd, uncovered);
  }
}
