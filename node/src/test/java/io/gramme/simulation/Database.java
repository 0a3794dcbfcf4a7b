package io.gramme.simulation;

import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.storage.Loss;
import io.gramme.storage.MemoryPermit;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.IndexSeries;
import io.gramme.storage.records.MemoryValidity;
import io.gramme.storage.records.StartValidity;
import java.util.ArrayList;
import java.util.List;

/** A disk and the guarantees about its content. {@link Loss} says which of them a fault voids. */
final class Database {

  final Disk disk;
  final ContinuityPermit permit;

  private final Machine machine;
  private final List<Integer> owedRepairs = new ArrayList<>();
  private long incarnation;

  /** The last start whose hash trees are invalid, and the first one whose indexes count. */
  private int invalidTreesStart;

  private int firstIndexStart;
  private boolean isSuspect;

  Database(Machine machine, Disk disk) {
    this.machine = machine;
    this.disk = disk;
    this.permit = MemoryPermit.create(machine.world.random::bits);
    renewIncarnation();
  }

  /** A copy of the files, without the permit. */
  Database copy() {
    Database copy = new Database(machine, disk.copy());
    copy.invalidTreesStart = invalidTreesStart;
    copy.firstIndexStart = firstIndexStart;
    return copy;
  }

  void apply(Loss loss) {
    int start = machine.startCount();
    if (voids(loss, Loss.Guarantee.INCARNATION)) renewIncarnation();
    if (voids(loss, Loss.Guarantee.PERMIT)) permit.revoke();
    if (voids(loss, Loss.Guarantee.FILES)) isSuspect = true;
    if (voids(loss, Loss.Guarantee.VERIFICATION)) owedRepairs.add(start + 1);
    if (voids(loss, Loss.Guarantee.TREES)) invalidTreesStart = start;
    if (voids(loss, Loss.Guarantee.INDEXES)) endIndexSeries();
  }

  private boolean voids(Loss loss, Loss.Guarantee guarantee) {
    World world = machine.world;
    boolean isOmitted =
        switch (guarantee) {
          case INCARNATION -> world.has(PlantedFault.REUSE_DOT_AFTER_LOST_TAIL);
          case PERMIT -> world.has(PlantedFault.DAMAGE_KEEPS_VOTER_ENTRY);
          case VERIFICATION -> world.has(PlantedFault.WIPED_REPLICA_IS_VERIFIED);
          case FILES, TREES, INDEXES -> false;
        };
    return loss.voids(guarantee) && !isOmitted;
  }

  /** An engine writes what it finds in its log to a synced table. */
  void open() {
    disk.sync();
    isSuspect = false;
  }

  /** Whether this start or the last one has found damage. */
  boolean isSuspect() {
    return isSuspect;
  }

  void endIndexSeries() {
    firstIndexStart = machine.startCount() + 1;
  }

  long incarnation() {
    return incarnation;
  }

  StartValidity validity() {
    return MemoryValidity.after(invalidTreesStart, machine.startCount());
  }

  IndexSeries indexSeries() {
    return new IndexSeries(firstIndexStart, machine.startCount());
  }

  boolean owesRepair() {
    return !owedRepairs.isEmpty();
  }

  /** After a failed sync, the engine still has all records. Only the next start can lack some. */
  boolean owesRepairOfThisStart() {
    return owedRepairs.stream().anyMatch(start -> start <= machine.startCount());
  }

  AntiEntropy.RepairLog repairLog() {
    return new AntiEntropy.RepairLog(
        () -> List.copyOf(owedRepairs), start -> owedRepairs.remove((Integer) start));
  }

  private void renewIncarnation() {
    incarnation = machine.world.random.bits() | 1;
  }
}
