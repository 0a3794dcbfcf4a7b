package io.gramme.replica.vnode;

import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.QueryProtocol;
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Enrol;
import java.util.Optional;

/** Decides whether a replica may perform a command now: by its deadline, and by the fences. */
public record CommandGuard(ThisNode node, Fences fences) {

  /** The reason to reject a command; empty if the replica may perform it. */
  public Optional<Reason> refusal(Command command) {
    if (isPast(command)) return Optional.of(Reason.DEADLINE_PASSED);
    if (!fences.acceptsRecords() && changesVersions(command))
      return Optional.of(Reason.RING_BEHIND);
    if (isForOneRing(command) && command.stamp() != fences.adopted(command.partition()))
      return Optional.of(Reason.RING_CHANGED);
    // Only a reaper with an outdated ring asks now. It would overlook the new replicas.
    if (command instanceof SyncMatching && fences.isMoving(command.partition()))
      return Optional.of(Reason.RING_CHANGED);
    if (command instanceof Merge merge && isMisdirectedHint(merge))
      return Optional.of(Reason.RING_CHANGED);
    // Version 0.6.0 reads no new reason, and has the same meaning for this one after a fence.
    if (command instanceof Fence && fences.awaitsHints(node.id()))
      return Optional.of(Reason.HINTS_FULL);
    return refusalOfStamp(command.partition(), command.stamp());
  }

  /**
   * Each member receives a confirmation without entries just before tombstones are reaped. From
   * then on, a request that follows an earlier ring could bring a deleted value from a former
   * member.
   */
  void beforeConfirmation(SyncMatching confirm) {
    if (confirm.entries().isEmpty() && refusal(confirm).isEmpty())
      fences.raise(confirm.partition(), fences.adopted(confirm.partition()));
  }

  private boolean isPast(Command command) {
    long millis = command.deadlineMillis();
    return node.isPast(millis) && (isOfClient(command) || node.isPastForRepair(millis));
  }

  /** A client can choose a deadline that leaves little of the reap delay. */
  private static boolean isOfClient(Command command) {
    if (command instanceof Merge merge)
      return merge.cause() == VnodeProtocol.MergeCause.WRITE
          || merge.cause() == VnodeProtocol.MergeCause.READ_REPAIR;
    if (command instanceof BundleProtocol.PerformPart part)
      return part.commands().stream().anyMatch(CommandGuard::isOfClient);
    if (command instanceof VnodeProtocol.Get) return command.stamp() != VnodeProtocol.UNFENCED;
    return command instanceof CreateVersion
        || command instanceof Accept
        || command instanceof QueryProtocol.FindKeys;
  }

  /** Its sender would delete the hint, and a node that has left passes no record on. */
  private boolean isMisdirectedHint(Merge merge) {
    return merge.cause() == VnodeProtocol.MergeCause.HANDOFF
        && fences.rejectsHandoff(node.id(), merge.partition(), merge.policy().replicas());
  }

  /** The reason why the fence of a partition rejects a ring stamp; empty if it passes. */
  Optional<Reason> refusalOfStamp(int partition, long stamp) {
    if (fences.isUnjudgedBackup()) return Optional.of(Reason.RING_BEHIND);
    if (fences.accepts(partition, stamp)) return Optional.empty();
    // After a start the replica counts as unreachable, so that a fallback may replace it.
    return Optional.of(fences.isAtStart(partition) ? Reason.RING_BEHIND : Reason.RING_CHANGED);
  }

  private static boolean changesVersions(Command command) {
    return command instanceof CreateVersion
        || command instanceof Merge
        || command instanceof Accept
        || command instanceof Expire;
  }

  /** A later ring may have made this node a replica again, or given the partition other ones. */
  private static boolean isForOneRing(Command command) {
    return command instanceof CleanUpRecords || command instanceof Enrol;
  }
}
