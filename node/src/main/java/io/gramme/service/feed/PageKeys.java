package io.gramme.service.feed;

import io.gramme.core.model.Blob;
import io.gramme.core.model.LogPage;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.feed.Feeds.Change;
import io.gramme.service.feed.Feeds.Unreadable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Selects the keys of a page from the responses of the logs, and collects their reads.
 *
 * <p>The entries are merged by their time, in the order of each log, so that the entries of one
 * write fall into one page. A log ends before its first unreadable key, and the others continue.
 * The changes are a prefix of the merged keys, so some log can pass each of them.
 */
final class PageKeys {

  /** The maximum number of reads in flight. */
  static final int MAX_READS = 16;

  /** The number of reads before the size of a value is known. Four of the largest fill a page. */
  static final int FIRST_READS = 4;

  private final List<LogPage> logs;
  private final int max;
  private final Set<Blob> inFlight = new HashSet<>();
  private final Map<Blob, Change> read = new HashMap<>();
  private final Map<Blob, Refusal> unreadable = new LinkedHashMap<>();
  private final List<Change> changes = new ArrayList<>();
  private List<Blob> keys;
  private int nextKey;
  private long changeBytes;
  private long heldBytes;
  private long largestBytes;

  PageKeys(Collection<LogPage> logs, int max) {
    this.logs = List.copyOf(logs);
    this.max = max;
    keys = merge();
  }

  /** The keys whose reads start now. */
  List<Blob> startReads() {
    List<Blob> started = new ArrayList<>();
    while (nextKey < keys.size() && hasRoomForRead()) {
      Blob key = keys.get(nextKey++);
      if (!read.containsKey(key) && inFlight.add(key)) started.add(key);
    }
    return started;
  }

  /** The next change is always read, also if later ones have filled the page. */
  private boolean hasRoomForRead() {
    return nextKey <= changes.size()
        || inFlight.size() < (largestBytes == 0 ? FIRST_READS : MAX_READS)
            && heldBytes + inFlight.size() * largestBytes < Feeds.MAX_VALUE_BYTES;
  }

  void onRead(Blob key, ReadOutcome outcome) {
    if (!inFlight.remove(key)) return;
    if (outcome instanceof ReadOutcome.Found || outcome instanceof ReadOutcome.NotFound) {
      Change change =
          new Change(
              key,
              outcome instanceof ReadOutcome.Found found ? Optional.of(found) : Optional.empty());
      read.put(key, change);
      heldBytes += bytesOf(change);
      largestBytes = Math.max(largestBytes, bytesOf(change));
    } else {
      onUnreadable(key, ((ReadOutcome.Refused) outcome).why());
    }
    while (!isDone() && read.containsKey(keys.get(changes.size()))) {
      Change next = read.get(keys.get(changes.size()));
      changes.add(next);
      changeBytes += bytesOf(next);
    }
  }

  /** The key follows all changes in the merge, so the new merge begins with them too. */
  private void onUnreadable(Blob key, Refusal why) {
    unreadable.put(key, why);
    keys = merge();
    nextKey = changes.size();
    read.keySet().retainAll(new HashSet<>(keys));
    heldBytes = read.values().stream().mapToLong(PageKeys::bytesOf).sum();
  }

  /** Whether no further read can extend the page. */
  boolean isDone() {
    return changes.size() == keys.size() || changeBytes >= Feeds.MAX_VALUE_BYTES;
  }

  List<Change> changes() {
    return changes;
  }

  /** The size of the values in memory. */
  long heldBytes() {
    return heldBytes;
  }

  /** The key that has prevented any change; empty if there are changes, or no entries. */
  Optional<Unreadable> obstacle() {
    if (!changes.isEmpty()) return Optional.empty();
    return unreadable.entrySet().stream()
        .filter(each -> logs.stream().anyMatch(log -> beginsWith(log, each.getKey())))
        .map(each -> new Unreadable(each.getKey(), each.getValue()))
        .findFirst()
        .or(() -> keys.stream().findFirst().map(it -> new Unreadable(it, new Refusal.TimedOut())));
  }

  private static boolean beginsWith(LogPage log, Blob key) {
    return !log.entries().isEmpty() && log.entries().get(0).key().equals(key);
  }

  /** The merge stops at the end of a response that was cut: its next entry may be the earliest. */
  private List<Blob> merge() {
    PriorityQueue<Head> heads =
        new PriorityQueue<>(
            Comparator.comparingLong((Head head) -> entryAt(head).millis())
                .thenComparingInt(Head::log));
    for (int log = 0; log < logs.size(); log++)
      if (!logs.get(log).entries().isEmpty()) heads.add(new Head(log, 0));
    Set<Blob> merged = new LinkedHashSet<>();
    while (!heads.isEmpty() && merged.size() < max) {
      Head head = heads.remove();
      Blob key = entryAt(head).key();
      if (unreadable.containsKey(key)) continue;
      merged.add(key);
      LogPage log = logs.get(head.log);
      if (head.index + 1 < log.entries().size()) heads.add(new Head(head.log, head.index + 1));
      else if (log.isCut()) break;
    }
    return List.copyOf(merged);
  }

  private record Head(int log, int index) {}

  private LogPage.Entry entryAt(Head head) {
    return logs.get(head.log).entries().get(head.index);
  }

  /** Metadata counts too: a thousand small values can have 64 MiB of it. */
  private static long bytesOf(Change change) {
    return change.key().size()
        + change.found().map(found -> found.siblings().maxEncodedBytes()).orElse(0L);
  }
}
