package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.Store;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;

/**
 * The {@link Voter} of each partition of a node, and what other actors can read of them. A voter
 * outlives a restart of its vnode, whose writes may still wait. No call waits. Thread-safe.
 */
public final class Voters {

  /**
   * The bounds of one voter.
   *
   * @param promises maximum number of promises beside the floor
   * @param ceilingStep distance of a new ceiling from the promise that needs it
   */
  public record Limits(int promises, long ceilingStep) {

    public static final Limits DEFAULT = new Limits(1_024, 1 << 20);

    public Limits {
      if (promises < 1 || ceilingStep < 1) throw new IllegalArgumentException("limits below 1");
    }
  }

  /** Whether a replica votes. */
  public enum Standing {
    VOTING,
    NOT_VOTING,
    /**
     * The vnode has not read its voter entry yet. Any {@link
     * io.gramme.replica.vnode.protocol.VoteProtocol} command does that.
     */
    UNKNOWN
  }

  private final NodeId self;
  private final ContinuityPermit permit;
  private final Limits limits;
  private final BooleanSupplier mayVote;
  private final FirstHorizon firstHorizon;
  private final ConcurrentMap<Integer, Voter> voters = new ConcurrentHashMap<>();

  /** The voters of a disk that is known to be no old copy, and has always had format 6. */
  public Voters(NodeId self, ContinuityPermit permit, Limits limits) {
    this(self, permit, limits, () -> true, () -> Optional.of(HybridTime.ZERO));
  }

  /**
   * @param mayVote false while the node is starting, and its disk may turn out to be an old copy
   */
  public Voters(
      NodeId self,
      ContinuityPermit permit,
      Limits limits,
      BooleanSupplier mayVote,
      FirstHorizon firstHorizon) {
    this.mayVote = mayVote;
    this.firstHorizon = firstHorizon;
    this.self = self;
    this.permit = permit;
    this.limits = limits;
  }

  /** The voter of a partition, for the caller that writes its store. */
  public Voter of(int partition, Store store) {
    return voters.computeIfAbsent(
        partition, any -> new Voter(self, store, permit, limits, mayVote, firstHorizon));
  }

  /** The standing of a partition now. Damage or a failed write can end the votes at any time. */
  public Standing standing(int partition) {
    if (permit.id() == ContinuityPermit.NONE) return Standing.NOT_VOTING;
    return existing(partition).map(Voter::standing).orElse(Standing.UNKNOWN);
  }

  /**
   * The highest promise in a partition. It may be too low until its vnode has read the voter entry.
   */
  public Floor highestPromise(int partition) {
    return existing(partition).map(Voter::highestPromise).orElse(Floor.NONE);
  }

  /**
   * A number that grows whenever a partition may have lost records. An enrolment is valid only if
   * the number stays the same from its beginning to its end.
   */
  public long losses(int partition) {
    return existing(partition).map(Voter::losses).orElseGet(permit::revocations);
  }

  private Optional<Voter> existing(int partition) {
    return Optional.ofNullable(voters.get(partition));
  }
}
