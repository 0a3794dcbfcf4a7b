package io.gramme.service.backup.files;

import io.gramme.core.ring.RingIdentity;
import io.gramme.storage.engine.DirectoryRefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Selects the history that an operator means among the backups in some folders.
 *
 * @param all the backups in these folders
 */
record HistoryChoice(List<StoredBackup> all) {

  /**
   * The newest history, if a restore has replaced all others by it.
   *
   * @throws DirectoryRefusedException if the choice is open. A new ring can follow a lost one, and
   *     a trial restore can run beside its original
   */
  RingIdentity newest() {
    List<List<StoredBackup>> histories = histories();
    if (histories.isEmpty()) return RingIdentity.NONE;
    List<StoredBackup> newest = histories.get(0);
    RingIdentity ring = newest.get(0).ring();
    long beginMillis = newest.get(newest.size() - 1).takenMillis();
    boolean hasReplacedOthers =
        histories.stream()
            .skip(1)
            .map(history -> history.get(0))
            .allMatch(
                last -> ring.isRestoredRelativeOf(last.ring()) && last.takenMillis() < beginMillis);
    if (hasReplacedOthers) return ring;
    throw new DirectoryRefusedException(
        "the backups belong to several rings: "
            + histories.stream().map(HistoryChoice::describe).collect(Collectors.joining("; "))
            + ". Name the .backup files of one ring, or delete those that you no longer need");
  }

  /** A sentence for operators on each other history. */
  List<String> sentencesBeside(RingIdentity chosen) {
    return histories().stream()
        .filter(history -> !history.get(0).ring().isSameHistory(chosen))
        .map(history ->
            "Backups of another history are left out: %s. To use one, name its file."
                .formatted(describe(history)))
        .toList();
  }

  /** The backups of each ring. Both the rings and their backups begin with the newest. */
  private List<List<StoredBackup>> histories() {
    List<List<StoredBackup>> histories = new ArrayList<>();
    all.stream()
        .filter(backup -> !backup.ring().isNone())
        .distinct()
        .sorted(Comparator.comparingLong(StoredBackup::takenMillis).reversed())
        .forEach(backup ->
            histories.stream()
                .filter(history -> history.get(0).ring().isSameHistory(backup.ring()))
                .findFirst()
                .ifPresentOrElse(
                    history -> history.add(backup),
                    () -> histories.add(new ArrayList<>(List.of(backup)))));
    return histories;
  }

  private static String describe(List<StoredBackup> history) {
    return "ring %s has %d, up to %s"
        .formatted(history.get(0).ring(), history.size(), history.get(0).manifest());
  }
}
