package io.gramme.platform.stats;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The keys at which the background work of a node fails in successive passes. Thread-safe. */
public final class FailingKeys {

  /** One or two failures are usual when a peer stops. */
  private static final int MIN_PASSES = 3;

  /** The number of keys that are kept of one pass, and that are reported. */
  private static final int MAX_KEYS = 8;

  /** The kinds of work that send records. Transfers and enrolment wait for the repair. */
  public enum Work {
    REPAIR,
    HINTS,
    CLEANUP
  }

  /**
   * The record of a key has not reached or left a node.
   *
   * @param isDamaged whether that node cannot read its record; otherwise it has not responded in
   *     time
   */
  public record Failure(Key key, NodeId node, boolean isDamaged) {}

  /**
   * A failure that has occurred in each of the last passes.
   *
   * @param sinceMillis end of the first of these passes, in milliseconds since 1970
   */
  public record Series(Work work, Failure failure, int passes, long sinceMillis) {}

  private record Task(Work work, Object subject) {}

  private final Map<Task, Map<Failure, Series>> byTask = new HashMap<>();

  /**
   * A pass has ended. Its failures replace those of the previous pass.
   *
   * @param subject equal for the passes over the same keys, such as a pair of replicas
   */
  public synchronized void onPass(
      Work work, Object subject, List<Failure> failures, long nowMillis) {
    Task task = new Task(work, subject);
    Map<Failure, Series> before = byTask.getOrDefault(task, Map.of());
    Map<Failure, Series> now = new HashMap<>();
    for (Failure each : failures.subList(0, Math.min(failures.size(), MAX_KEYS))) {
      Series last = before.getOrDefault(each, new Series(work, each, 0, nowMillis));
      now.put(each, new Series(work, each, last.passes() + 1, last.sinceMillis()));
    }
    if (now.isEmpty()) byTask.remove(task);
    else byTask.put(task, now);
  }

  /** The ring has settled. Some work has no further pass then, and the rest counts anew. */
  public synchronized void onRingSettled() {
    byTask.clear();
  }

  /** The oldest of the failures that occur again and again. */
  public synchronized List<Series> repeated() {
    return byTask.values().stream()
        .flatMap(each -> each.values().stream())
        .filter(each -> each.passes() >= MIN_PASSES)
        .sorted(Comparator.comparingLong(Series::sinceMillis))
        .limit(MAX_KEYS)
        .toList();
  }
}
