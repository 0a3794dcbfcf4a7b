package io.gramme.replica.hints;

import io.gramme.storage.records.DamagedHint;
import io.gramme.storage.records.HintStore;
import io.gramme.storage.records.HintStore.Skipped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The unreadable hints of one target. First the node records on disk that the target needs a range
 * repair, then it removes the hint. Used only by the buffer actor of the target.
 */
final class DamagedHints {

  /** The maximum number of failed hints that one tick retries. */
  static final int MAX_TRIED = 64;

  /** The progress of one damaged hint. */
  private enum Stage {
    RECORDING,
    REMOVING,
    /** A write failed. The next tick starts again. */
    FAILED
  }

  private final Consumer<DamagedHint> repairRecorder;
  private final Consumer<DamagedHint> removal;
  private final Map<DamagedHint, Stage> stages = new HashMap<>();
  private long found;
  private boolean hasRemoved;

  /**
   * @param repairRecorder records that the target needs a repair of what the hint contained
   * @param removal removes an unreadable hint
   */
  DamagedHints(Consumer<DamagedHint> repairRecorder, Consumer<DamagedHint> removal) {
    this.repairRecorder = repairRecorder;
    this.removal = removal;
  }

  /** A scan skipped unreadable hints. */
  void onSkipped(Skipped skipped) {
    skipped.first().forEach(this::onFound);
  }

  /**
   * A read found an unreadable hint. Beyond the limit the hint is ignored, and a later scan finds
   * it again.
   */
  void onFound(DamagedHint hint) {
    if (stages.containsKey(hint) || stages.size() >= HintStore.MAX_NAMED) return;
    found++;
    requireRepair(hint);
  }

  /** The write that records the repair ended. */
  void onRepairRecorded(DamagedHint hint, boolean isWritten) {
    if (stages.get(hint) != Stage.RECORDING) return;
    stages.put(hint, isWritten ? Stage.REMOVING : Stage.FAILED);
    if (isWritten) removal.accept(hint);
  }

  /** The removal of a hint ended. */
  void onRemoved(DamagedHint hint, boolean isStored) {
    if (stages.get(hint) != Stage.REMOVING) return;
    if (isStored) stages.remove(hint);
    else stages.put(hint, Stage.FAILED);
    hasRemoved |= isStored;
  }

  /** Retries what failed. */
  void onTick() {
    List<DamagedHint> failed =
        stages.entrySet().stream()
            .filter(each -> each.getValue() == Stage.FAILED)
            .limit(MAX_TRIED)
            .map(Map.Entry::getKey)
            .toList();
    failed.forEach(this::requireRepair);
  }

  private void requireRepair(DamagedHint hint) {
    stages.put(hint, Stage.RECORDING);
    repairRecorder.accept(hint);
  }

  /** The number of unreadable hints since the buffer started. */
  long found() {
    return found;
  }

  /** Whether hints were removed since the last count, and no other removal is pending. */
  boolean needsRecount() {
    return hasRemoved && stages.isEmpty();
  }

  void onCounted() {
    hasRemoved = false;
  }
}
