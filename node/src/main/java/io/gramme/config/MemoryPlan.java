package io.gramme.config;

import io.gramme.storage.engine.StorageSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The sizes that a {@link MemoryBudget} selects around a heap.
 *
 * @param budget the limits and settings
 * @param heapBytes the maximum heap
 * @param engine the sizes for the database of records
 * @param totalBytes the highest resident memory of the process, without mapped tables of LevelDB
 */
public record MemoryPlan(
    MemoryBudget budget, long heapBytes, StorageSettings.Memory engine, long totalBytes) {

  /**
   * Requires that the process stays below {@code gramme.memory}. Without that setting, a node
   * starts with any sizes: few nodes fill all of them.
   *
   * @throws SettingRefusedException if it can exceed it
   */
  public void requireStatedLimit() {
    if (budget.isStated() && isExceeded()) throw new SettingRefusedException(excess());
  }

  /** Why the node does not fit, or does not get its stated memory, and the repair. */
  public Optional<String> warning() {
    if (isExceeded()) return Optional.of(excess());
    if (budget.isStated() || budget.statedBytes().isEmpty()) return Optional.empty();
    return Optional.of(
        "gramme.memory of %s has no effect: the machine or container has %s. Lower the setting"
            .formatted(text(budget.statedBytes().getAsLong()), text(budget.limitBytes())));
  }

  /** All sizes in one line. */
  public String summary() {
    long engineBytes = engine.cacheBytes() + 2L * engine.writeBufferBytes();
    return ("up to %s of %s: heap %s, cache %s, write buffers 2 x %s, JVM and reserve %s;"
            + " at most %d open data files, %d background threads")
        .formatted(
            text(totalBytes),
            limit(),
            text(heapBytes),
            text(engine.cacheBytes()),
            text(engine.writeBufferBytes()),
            text(totalBytes - heapBytes - engineBytes),
            engine.openFiles(),
            engine.backgroundThreads());
  }

  private boolean isExceeded() {
    return totalBytes > budget.limitBytes();
  }

  private String excess() {
    List<String> sizes = new ArrayList<>(List.of("a heap of " + text(heapBytes) + " (-Xmx)"));
    budget.cacheBytes().ifPresent(it -> sizes.add("gramme.storage.cache-bytes of " + text(it)));
    budget
        .writeBufferBytes()
        .ifPresent(it -> sizes.add("twice gramme.storage.write-buffer-bytes of " + text(it)));
    sizes.add(budget.limits().cores() + " cores (-XX:ActiveProcessorCount)");
    return "The node needs up to %s, but has %s. Give it more memory, or lower one of these: %s"
        .formatted(text(totalBytes), limit(), String.join(", ", sizes));
  }

  private String limit() {
    return text(budget.limitBytes())
        + (budget.isStated() ? " (gramme.memory)" : " (machine or container)");
  }

  /** Rounds up, so that a size above a limit never reads as the limit. */
  private static String text(long bytes) {
    return (bytes + MemoryBudget.MEBIBYTE - 1) / MemoryBudget.MEBIBYTE + " MiB";
  }
}
