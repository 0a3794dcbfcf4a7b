package io.gramme.repair.antientropy;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The comparisons of partitions that other actors have requested and that have not ended. */
final class RequestedComparisons {

  /** The maximum number. The requesters of further ones repeat their request. */
  private static final int LIMIT = 10_000;

  /**
   * A requested comparison.
   *
   * @param requester identity of the actor that receives the reply
   * @param number of the request
   * @param sequence number of the scheduler after which comparisons count
   */
  private record Entry(
      int partition, Object requester, long number, long sequence, Runnable reply) {

    boolean isFrom(int other, Object otherRequester) {
      return partition == other && requester.equals(otherRequester);
    }
  }

  private final SessionScheduler scheduler;
  private final List<Entry> entries = new ArrayList<>();

  RequestedComparisons(SessionScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Whether the current request of an actor for a partition has this number. */
  boolean contains(int partition, Object requester, long number) {
    return entries.stream()
        .anyMatch(entry -> entry.isFrom(partition, requester) && entry.number() == number);
  }

  /** Schedules a comparison. It replaces the actor's earlier request for the partition. */
  void add(int partition, Object requester, long number, Runnable reply) {
    entries.removeIf(entry -> entry.isFrom(partition, requester));
    if (entries.size() >= LIMIT) return;
    entries.add(
        new Entry(partition, requester, number, scheduler.requestComparison(partition), reply));
    replyToEnded();
  }

  /** Replies to the requests whose comparisons have all ended. */
  void replyToEnded() {
    Iterator<Entry> all = entries.iterator();
    while (all.hasNext()) {
      Entry entry = all.next();
      if (!scheduler.isComparedSince(entry.partition(), entry.sequence())) continue;
      entry.reply().run();
      all.remove();
    }
  }
}
