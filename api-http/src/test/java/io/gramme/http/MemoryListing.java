package io.gramme.http;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.listing.Listing;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the keys of a {@link MemoryStore} as one partition. */
final class MemoryListing implements Listing {

  private final MemoryStore store;
  private final Set<String> incomplete = ConcurrentHashMap.newKeySet();
  private final Set<String> failing = ConcurrentHashMap.newKeySet();
  final AtomicInteger pages = new AtomicInteger();

  /** The page of the bucket {@code endless}, which a test completes. */
  final CompletableFuture<Outcome> endless = new CompletableFuture<>();

  MemoryListing(MemoryStore store) {
    this.store = store;
  }

  /** Reports a missing partition for a bucket of the default type. */
  void hidePartitionOf(String bucket) {
    incomplete.add(bucket);
  }

  /** Returns a timeout for all pages after the first. */
  void failAfterFirstPage(String bucket) {
    failing.add(bucket);
  }

  @Override
  public CompletionStage<Outcome> page(Subject subject, Position from, int max, Duration timeout) {
    pages.incrementAndGet();
    String bucket = subject instanceof Keys keys ? keys.bucket().name().text() : "";
    if (bucket.equals("endless")) return endless;
    boolean isSilent = bucket.equals("silent");
    if (isSilent || failing.contains(bucket) && from.after().size() > 0)
      return CompletableFuture.completedStage(new Refused(new Refusal.TimedOut()));
    TreeSet<Blob> all = names(subject).collect(Collectors.toCollection(TreeSet::new));
    List<Blob> names = all.tailSet(from.after(), false).stream().limit(max).toList();
    Blob last = names.isEmpty() ? from.after() : names.get(names.size() - 1);
    boolean isEnd = all.isEmpty() || last.compareTo(all.last()) >= 0;
    boolean isWhole = !incomplete.contains(bucket);
    Page page =
        new Page(names, new Position(0, last, isWhole), isEnd, isWhole ? List.of() : List.of(3));
    return CompletableFuture.completedStage(page);
  }

  private Stream<Blob> names(Subject subject) {
    return subject instanceof Keys keys
        ? store.keys().filter(it -> it.bucket().equals(keys.bucket())).map(Key::name)
        : store
            .keys()
            .map(Key::bucket)
            .filter(it -> it.type().equals(subject.type()))
            .map(bucket -> bucket.name());
  }
}
