package io.gramme.replica.vnode;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.Stage;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The lowest ring stamp that the replicas of this node accept, per partition. Fences separate two
 * stages of a moving partition whose quorums need not overlap. They also exclude former members
 * before tombstones are reaped: such a node can store deleted values, and may not know that it has
 * left.
 *
 * <p>A fence is raised only to a stamp that this node has <i>adopted</i>: its own ring has reached
 * the stamp, and its disk stores that. A fence itself is therefore not stored. The first stamp that
 * a node adopts after a start is also its fence. It is at least as high as any fence before the
 * start. Until then the replicas accept only requests without a stamp. Thread-safe.
 */
public final class Fences {

  /** Before the ring is known, only requests without a stamp are accepted. */
  private static final Fence AT_START =
      new Fence(Long.MIN_VALUE, VnodeProtocol.UNFENCED, VnodeProtocol.UNFENCED);

  private record Fence(long adopted, long minStamp, long minHintStamp) {

    boolean isAtStart() {
      return adopted == Long.MIN_VALUE;
    }

    Fence adopt(long stamp) {
      if (isAtStart()) return new Fence(stamp, stamp, stamp);
      return new Fence(Math.max(adopted, stamp), minStamp, minHintStamp);
    }

    Fence raise(long stamp) {
      return isAtStart() || adopted < stamp
          ? this
          : new Fence(adopted, Math.max(minStamp, stamp), minHintStamp);
    }

    Fence raiseForHints() {
      return new Fence(adopted, minStamp, adopted);
    }
  }

  private final ConcurrentMap<Integer, Fence> fences = new ConcurrentHashMap<>();
  private volatile boolean acceptsRecords = true;
  private volatile boolean isUnjudgedBackup;
  private volatile Optional<Ring> ring = Optional.empty();
  private volatile long minSenderStamp = VnodeProtocol.UNFENCED;
  private volatile RingId withoutHints = RingId.NONE;

  /**
   * The fences of a node that does not know yet which buckets have a change feed. Its replicas
   * store no record until {@link #acceptRecords}, because they would not log it.
   */
  public static Fences rejectingRecords() {
    Fences fences = new Fences();
    fences.acceptsRecords = false;
    return fences;
  }

  /** The node has its bucket properties. */
  public void acceptRecords() {
    acceptsRecords = true;
  }

  /** Whether the replicas may change the versions of a key. */
  public boolean acceptsRecords() {
    return acceptsRecords;
  }

  public void setUnjudgedBackup(boolean now) {
    isUnjudgedBackup = now;
  }

  /**
   * Whether the records come from a backup that no member has judged yet. A backup shows no reap
   * mark, so the peers cannot tell that it is outdated. The replicas therefore refuse every
   * request.
   */
  public boolean isUnjudgedBackup() {
    return isUnjudgedBackup;
  }

  /** Adopts the stamps of all partitions of a ring that this node's disk stores. */
  public void adopt(Ring now) {
    if (ring.isEmpty()) minSenderStamp = now.participantsStamp();
    ring = Optional.of(now);
    for (int partition = 0; partition < now.partitions(); partition++)
      adopt(partition, now.stamp(partition));
  }

  /**
   * Rejects the background work of nodes with other participants from now on, and the new hints of
   * a partition that follow an earlier ring. Requests at the replica continue, because the ring may
   * have changed a moment ago.
   *
   * @param adopted a ring that this node has adopted; only one thread passes them, in their order
   */
  public void excludeFormerMembers(Ring adopted, int partition) {
    minSenderStamp = Math.max(minSenderStamp, adopted.participantsStamp());
    fences.computeIfPresent(partition, (p, fence) -> fence.raiseForHints());
  }

  /** Whether a replica accepts a stamp of its partition, or of the participants. */
  boolean accepts(int partition, long stamp) {
    return stamp >= (stamp < Ring.OUTSIDE ? minStamp(partition) : minSenderStamp);
  }

  /** Whether this node may store a hint of a write with this stamp. */
  public boolean acceptsHint(int partition, long stamp) {
    return stamp >= fences.getOrDefault(partition, AT_START).minHintStamp();
  }

  /** This node departs in a version of the ring. It has no hints, and takes no more. */
  public void onHintsDelivered(RingId version) {
    withoutHints = version;
  }

  /** Whether a fence could end the leave of this node while it has hints. */
  public boolean awaitsHints(NodeId self) {
    return ring.filter(
            it -> it.isLeaving(self) && it.isDeparting(self) && !it.id().equals(withoutHints))
        .isPresent();
  }

  /** Whether this node knows that a partition is getting other replicas. */
  public boolean isMoving(int partition) {
    return ring.filter(it -> partition < it.partitions() && it.stage(partition) != Stage.SETTLED)
        .isPresent();
  }

  /** Whether the ring of this node says that other nodes must receive a hint. */
  boolean rejectsHandoff(NodeId self, int partition, int replicas) {
    return ring.filter(
            it -> partition < it.partitions() && !it.takesHandoff(self, partition, replicas))
        .isPresent();
  }

  /**
   * Records that this node's ring has reached a stamp and that its disk stores it. A lower stamp
   * than before has no effect.
   */
  public void adopt(int partition, long stamp) {
    fences.compute(partition, (p, fence) -> (fence == null ? AT_START : fence).adopt(stamp));
  }

  /**
   * Rejects all requests below a stamp from now on.
   *
   * @return false, without an effect, if this node has not adopted the stamp
   */
  public boolean raise(int partition, long stamp) {
    if (adopted(partition) < stamp) return false;
    fences.computeIfPresent(partition, (p, fence) -> fence.raise(stamp));
    return true;
  }

  /** Whether this node does not know its ring yet, so that it accepts no request with a stamp. */
  public boolean isAtStart(int partition) {
    return fences.getOrDefault(partition, AT_START).isAtStart();
  }

  /** The lowest stamp that is accepted. {@link VnodeProtocol#UNFENCED} is always accepted. */
  public long minStamp(int partition) {
    return fences.getOrDefault(partition, AT_START).minStamp();
  }

  /** The stamp that this node has adopted; {@link Long#MIN_VALUE} before it knows its ring. */
  public long adopted(int partition) {
    return fences.getOrDefault(partition, AT_START).adopted();
  }
}
