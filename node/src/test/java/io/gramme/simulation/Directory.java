package io.gramme.simulation;

import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.repair.transfer.Checkpoint;
import io.gramme.storage.Loss;
import io.gramme.storage.records.StoredCopy;
import java.util.HashMap;
import java.util.Map;

/** The data directory of a machine, apart from its {@link Journal}. */
final class Directory {

  record Move(RingId of, int partition) {}

  final Database records;
  final Database hints;
  final Map<Move, Checkpoint> checkpoints = new HashMap<>();
  ReapMark mark = ReapMark.NEW;
  FilledReplicas filledReplicas = FilledReplicas.UNKNOWN;

  /** Whether the directory has replaced one with data. */
  boolean isReplacement;

  boolean isUnjudgedBackup;

  private Directory(Database records, Database hints) {
    this.records = records;
    this.hints = hints;
  }

  static Directory empty(Machine machine) {
    return new Directory(
        new Database(machine, new Disk(machine, StoredCopy::isOfRecord)), noHints(machine));
  }

  private static Database noHints(Machine machine) {
    return new Database(machine, new Disk(machine, StoredCopy::isOfHint));
  }

  /** A copy of all files. */
  Directory copy() {
    Directory copy = new Directory(records.copy(), hints.copy());
    copy.mark = mark;
    copy.isUnjudgedBackup = isUnjudgedBackup;
    copy.checkpoints.putAll(checkpoints);
    copy.filledReplicas = filledReplicas;
    return copy;
  }

  /** What a restore creates from a backup of this directory. */
  Directory restored(Machine machine) {
    return new Directory(records.copy(), noHints(machine));
  }

  /** The same for a backup that the members must judge. */
  Directory restoredWithMark(Machine machine) {
    Directory restored = restored(machine);
    restored.mark = mark;
    restored.isUnjudgedBackup = true;
    return restored;
  }

  void apply(Loss loss) {
    records.apply(loss);
    hints.apply(loss);
  }
}
