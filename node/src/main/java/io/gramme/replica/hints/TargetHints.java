package io.gramme.replica.hints;

import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.hints.HintRules.Decision;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.DamagedHint;
import io.gramme.storage.records.HintStore.Hint;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hints of one target on disk, with their sizes. Used only by the buffer actor of the target.
 * The response to a write comes from the thread of the storage writer.
 */
final class TargetHints {

  /** The maximum number of uncertain hints that one tick writes again. */
  private static final int MAX_REWRITTEN = 64;

  private static final Logger LOG = LoggerFactory.getLogger(TargetHints.class);

  /** The request that waits for a response. */
  record Requester(long request, long deadlineMillis, ActorRef<VnodeProtocol.Reply> replyTo) {}

  private final HintBuffers.Dependencies dependencies;
  private final ThisNode node;
  private final NodeId target;
  private final HintUsage usage;
  private final DamagedHints damaged;
  private final ActorRef<HintBuffer.Command> buffer;
  private long countedFailures;

  /**
   * @param usage the sizes of the hints, which survive a restart of the buffer
   * @param repairRecorder records that the target needs a repair of what a damaged hint contained
   * @param buffer receives the results of writes
   */
  TargetHints(
      HintBuffers.Dependencies dependencies,
      NodeId target,
      HintUsage usage,
      Consumer<DamagedHint> repairRecorder,
      ActorRef<HintBuffer.Command> buffer) {
    this.dependencies = dependencies;
    this.node = dependencies.node();
    this.target = target;
    this.usage = usage;
    this.buffer = buffer;
    this.damaged = new DamagedHints(repairRecorder, this::removeDamaged);
  }

  DamagedHints damaged() {
    return damaged;
  }

  /**
   * Counts all hints and corrects the sizes. Only while no write is in flight.
   *
   * @return the time of the oldest hint, by the wall clock; empty if some hints could not be read
   */
  OptionalLong count() {
    HintCounter counter = new HintCounter(node.nowMillis());
    boolean isComplete = true;
    try {
      damaged.onSkipped(dependencies.store().forEach(target, counter));
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      LOG.error("Cannot count the hints for {}", target, e);
      isComplete = false;
    }
    if (isComplete || !usage.isCounted()) usage.onCounted(counter);
    damaged.onCounted();
    return isComplete ? OptionalLong.of(counter.oldestMillis()) : OptionalLong.empty();
  }

  /**
   * Changes a hint and responds to the requester.
   *
   * @param decide decides about the stored hint
   * @param reply the response after the hint is stored
   * @return the new hint, which the writer has accepted; empty if the request was rejected
   */
  Optional<Hint> change(
      HintPosition position,
      Requester requester,
      Durability durability,
      Function<Hint, Decision> decide,
      Function<Hint, VnodeProtocol.Reply> reply) {
    if (node.isPast(requester.deadlineMillis())) {
      node.stats().count(Metric.EXPIRED_REQUESTS_DROPPED);
      return refused(requester, Reason.DEADLINE_PASSED);
    }
    if (usage.isBlocked()) return refused(requester, Reason.STORE_FAILED);
    Optional<Hint> found;
    try {
      found = read(position);
    } catch (StoreDamagedException e) {
      return refused(requester, Reason.RECORD_DAMAGED);
    } catch (StorageFailedException | StorageClosedException e) {
      LOG.warn("Cannot read a hint: {}", e.getMessage());
      return refused(requester, Reason.STORE_FAILED);
    }
    Decision decision = decide.apply(found.orElseGet(() -> HintRules.empty(node.nowMillis())));
    if (decision instanceof Decision.Refuse refused) return refused(requester, refused.reason());
    if (decision instanceof Decision.AskForLaterTime later) {
      requester
          .replyTo()
          .tell(
              new VnodeProtocol.LaterVersionFound(requester.request(), node.id(), later.stored()));
      return Optional.empty();
    }
    Decision.Store stored = (Decision.Store) decision;
    Hint after = stored.hint();
    if (!usage.begin(position, bytes(position, found), HintRules.bytesOf(position.key(), after)))
      return refused(requester, Reason.HINTS_FULL);
    stored.change().count(node.stats());
    var listener = new StoreListener(position, requester, reply.apply(after));
    return put(position, after, durability, listener) ? Optional.of(after) : Optional.empty();
  }

  /** The stored hint; empty if there is none or it is unreadable. */
  Optional<Hint> current(HintPosition position) {
    try {
      return read(position);
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      LOG.warn("Cannot read a hint: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Removes a hint that a replica has confirmed. */
  void remove(HintPosition position) {
    if (usage.isBlocked() || !usage.begin(position, bytes(position, current(position)), 0)) return;
    usage.onDelivered(position);
    delete(position, new UsageListener(position, true));
  }

  /**
   * Writes uncertain hints again with their stored content, so that the disk contains exactly that.
   */
  void rewriteUncertain() {
    usage.uncertain(MAX_REWRITTEN).forEach(this::rewriteUncertain);
  }

  private void rewriteUncertain(HintPosition position) {
    try {
      Optional<Hint> found = read(position);
      usage.beginRewrite(position, bytes(position, found));
      UsageListener ended = new UsageListener(position, false);
      found.ifPresentOrElse(
          hint -> put(position, hint, Durability.OS, ended), () -> delete(position, ended));
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      LOG.warn("Cannot read a hint: {}", e.getMessage());
    }
  }

  /**
   * Counts the hints again after damaged hints were removed, because their sizes are unknown, and
   * after a failed batch. A lost hint that still counts would prevent all reaping in its partition.
   */
  void recount() {
    long failures = dependencies.store().failures();
    if (!usage.isIdle() || !damaged.needsRecount() && failures == countedFailures) return;
    countedFailures = failures;
    count();
  }

  private Optional<Hint> read(HintPosition position) {
    try {
      return dependencies.store().get(target, position.partition(), position.key());
    } catch (StoreDamagedException e) {
      LOG.error("A hint is damaged: {}", e.getMessage());
      damaged.onFound(DamagedHint.of(target, position.partition(), position.key()));
      throw e;
    }
  }

  private boolean put(
      HintPosition position, Hint hint, Durability durability, WriteListener listener) {
    return dependencies
        .store()
        .put(target, position.partition(), position.key(), hint, durability, listener);
  }

  /**
   * Syncs the removal. From then on tombstones of the partition can be reaped, so a loss of power
   * must not restore the hint.
   */
  private void delete(HintPosition position, WriteListener listener) {
    dependencies
        .store()
        .delete(target, position.partition(), position.key(), Durability.SYNC, listener);
  }

  private void removeDamaged(DamagedHint hint) {
    try {
      dependencies.store().remove(hint, new RemovalListener(hint));
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      LOG.warn("Cannot remove a damaged hint. The next tick tries again: {}", e.getMessage());
      buffer.tell(new HintBuffer.DamageRemoved(hint, false));
    }
  }

  /** Responds to the requester from the thread of the storage writer. */
  private final class StoreListener implements WriteListener {

    private final WriteListener accounting;
    private final Requester requester;
    private final VnodeProtocol.Reply reply;

    StoreListener(HintPosition position, Requester requester, VnodeProtocol.Reply reply) {
      this.accounting = new UsageListener(position, false);
      this.requester = requester;
      this.reply = reply;
    }

    @Override
    public void stored() {
      accounting.stored();
      node.stats().count(Metric.HINTS_KEPT);
      requester.replyTo().tell(reply);
    }

    @Override
    public void failed(WriteFailure reason) {
      accounting.failed(reason);
      refused(requester, reason(reason));
    }
  }

  /** Reports the result of a write to the buffer. */
  private final class UsageListener implements WriteListener {

    private final HintPosition position;
    private final boolean isRemoval;

    UsageListener(HintPosition position, boolean isRemoval) {
      this.position = position;
      this.isRemoval = isRemoval;
    }

    @Override
    public void stored() {
      buffer.tell(new HintBuffer.WriteEnded(position, isRemoval, true));
    }

    @Override
    public void failed(WriteFailure reason) {
      buffer.tell(new HintBuffer.WriteEnded(position, isRemoval, false));
    }
  }

  /** Reports the result of a damaged hint's removal to the buffer. */
  private final class RemovalListener implements WriteListener {

    private final DamagedHint hint;

    RemovalListener(DamagedHint hint) {
      this.hint = hint;
    }

    @Override
    public void stored() {
      buffer.tell(new HintBuffer.DamageRemoved(hint, true));
    }

    @Override
    public void failed(WriteFailure reason) {
      buffer.tell(new HintBuffer.DamageRemoved(hint, false));
    }
  }

  private Optional<Hint> refused(Requester requester, Reason reason) {
    node.stats().count(Metric.HINTS_REFUSED);
    if (reason == Reason.TOO_MANY_SIBLINGS) node.stats().count(Metric.SIBLING_CAP_REFUSALS);
    requester.replyTo().tell(new Refused(requester.request(), node.id(), reason));
    return Optional.empty();
  }

  private static Reason reason(WriteFailure reason) {
    return switch (reason) {
      case OVERLOADED -> Reason.OVERLOADED;
      case DISK_FULL -> Reason.DISK_FULL;
      default -> Reason.STORE_FAILED;
    };
  }

  private static long bytes(HintPosition position, Optional<Hint> hint) {
    return hint.map(present -> HintRules.bytesOf(position.key(), present)).orElse(0L);
  }
}
