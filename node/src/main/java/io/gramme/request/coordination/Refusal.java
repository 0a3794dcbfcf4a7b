package io.gramme.request.coordination;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally;
import io.gramme.platform.stats.FailedRequests.Cause;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.util.List;
import java.util.Optional;

/** The reason why a request failed, as the client receives it. */
public sealed interface Refusal {

  /** Nodes exchange this text, and clients of 0.6.0 recognize its first words. */
  String NO_COORDINATOR = "no node that may coordinate writes of this key can be reached";

  /** Why a node that stops is {@link NotReady} for a forwarded request. */
  String STOPPING = "the node stops";

  /**
   * Too few replicas answered in time, or too few can still answer. Some replicas may have stored
   * the write, and it may appear later.
   *
   * @param requirement count that was not reached
   * @param got number of answers that counted
   * @param required number of answers that the request needs
   * @param unverified replicas whose "not found" did not count, because they may lack data and are
   *     not repaired yet
   */
  record Unsatisfied(Requirement requirement, int got, int required, List<NodeId> unverified)
      implements Refusal {

    public Unsatisfied {
      unverified = List.copyOf(unverified);
    }

    public Unsatisfied(Requirement requirement, int got, int required) {
      this(requirement, got, required, List.of());
    }
  }

  /** The refusal for a shortfall, or a timeout without one. */
  static Refusal of(Optional<Tally.Shortfall> shortfall) {
    return of(shortfall, List.of());
  }

  /** The refusal with the replicas whose "not found" did not count. */
  static Refusal of(Optional<Tally.Shortfall> shortfall, List<NodeId> unverified) {
    return shortfall
        .<Refusal>map(it -> new Unsatisfied(it.requirement(), it.got(), it.required(), unverified))
        .orElseGet(TimedOut::new);
  }

  /** The refusal for a coordinating replica or hint buffer that did not create the version. */
  static Refusal of(Reason why, RecordRules rules) {
    return switch (why) {
      case TOO_MANY_SIBLINGS -> new TooManySiblings(rules.siblingLimit());
      case OBJECT_TOO_LARGE -> new ObjectTooLarge(rules.objectBytesLimit());
      case RING_CHANGED -> new RingChanged();
      case WRONG_DATA_TYPE -> new WrongDataType();
      case STATE_TOO_LARGE -> new StateTooLarge(rules.states().bytes());
      case TOO_MANY_PENDING_REMOVES ->
          new Overloaded("too many removes of this key wait for writes that are under way");
      case CONTEXT_OUTDATED -> new ContextOutdated();
      case REPEAT_TOO_LATE -> new OutcomeUnknown();
      case OVERLOADED -> new Overloaded("the replica's write queue is full");
      case HINTS_FULL -> new Overloaded("hint storage is full (gramme.hints.bytes-limit)");
      case DISK_FULL -> new DiskError(DiskError.Kind.FULL);
      case STORE_FAILED -> new DiskError(DiskError.Kind.FAILING);
      case RECORD_DAMAGED -> new DiskError(DiskError.Kind.DAMAGED);
      default -> new Overloaded("the replica rejected the request: " + why);
    };
  }

  /** Whether some replica may have stored the write, so that a second attempt may repeat it. */
  default boolean mayBeApplied() {
    return this instanceof Unsatisfied
        || this instanceof TimedOut
        || this instanceof RingChanged
        || this instanceof OutcomeUnknown
        || this instanceof FailedOnDisk;
  }

  /** Whether a condition of the client does not hold, so that nothing was changed. */
  default boolean isFailedCondition() {
    return this instanceof ConditionFailed || this instanceof CheckFailed;
  }

  /** Whether the reason concerns one node, and only for a moment. */
  default boolean isTransient() {
    return this instanceof NotReady
        || this instanceof Overloaded
        || this instanceof DiskError
        || this instanceof NoMajority;
  }

  /** The cause for operators; empty if the client must change its request. */
  default Optional<Cause> cause() {
    if (this instanceof Unsatisfied || this instanceof RingChanged || this instanceof NoMajority)
      return Optional.of(Cause.QUORUM);
    if (this instanceof TimedOut || this instanceof OutcomeUnknown)
      return Optional.of(Cause.TIMEOUT);
    if (this instanceof Overloaded) return Optional.of(Cause.OVERLOAD);
    if (this instanceof DiskError || this instanceof FailedOnDisk) return Optional.of(Cause.DISK);
    if (this instanceof NotReady it)
      return Optional.of(it.why().equals(NO_COORDINATOR) ? Cause.QUORUM : Cause.NOT_READY);
    return Optional.empty();
  }

  /**
   * No node that answered a read has the versions of its token. It never travels between nodes.
   *
   * @param silent primaries, and fallbacks that the token names, that have not answered. If there
   *     is none, the ring has lost the versions, and no node is at fault now
   */
  record TokenUnsatisfied(List<NodeId> silent) implements Refusal {

    public TokenUnsatisfied {
      silent = List.copyOf(silent);
    }

    /** Another node may reach the versions. */
    @Override
    public boolean isTransient() {
      return true;
    }

    @Override
    public Optional<Cause> cause() {
      return silent.isEmpty() ? Optional.empty() : Optional.of(Cause.QUORUM);
    }
  }

  /** The deadline passed. The write may appear later. */
  record TimedOut() implements Refusal {}

  /** A limit was reached and nothing was written. The client may retry, also on another node. */
  record Overloaded(String what) implements Refusal {}

  /** The disk of the last replica that could coordinate the write has rejected it. */
  record DiskError(Kind kind) implements Refusal {

    /** The faults of a disk. */
    public enum Kind {
      FULL("the replica's disk is full"),
      FAILING("the replica's store failed"),
      DAMAGED("the replica's record of this key is damaged");

      private final String wireText;

      Kind(String wireText) {
        this.wireText = wireText;
      }

      /** Between nodes, the error is an overload with this text, which all versions can read. */
      String wireText() {
        return wireText;
      }
    }
  }

  /**
   * The partition moved after the request was planned, and too many replicas know the later ring. A
   * retry uses the new ring. The write may appear later.
   */
  record RingChanged() implements Refusal {}

  /** The quorum is larger than N. The request is invalid. */
  record QuorumExceedsReplicas(int replicas) implements Refusal {}

  /**
   * The key has the maximum number of siblings. The client must read, merge and write the result.
   */
  record TooManySiblings(int limit) implements Refusal {}

  /** All siblings together would exceed the maximum size of an object. */
  record ObjectTooLarge(long limitBytes) implements Refusal {}

  /**
   * The result of a change would exceed the limits of a declared index. Nothing was written. Only a
   * ring that writes format 6 sends it.
   */
  record ExceedsIndex(String sentence) implements Refusal {}

  /** The key has another convergent data type than its bucket type, or an ordinary value. */
  record WrongDataType() implements Refusal {}

  /** The state of a convergent data type would exceed its maximum size. */
  record StateTooLarge(long limitBytes) implements Refusal {}

  /**
   * The write may have been applied, and a second attempt could take effect too: the coordinator of
   * an increment failed before it responded, a repeat came too late to be recognized, or a proposal
   * has reached no known majority.
   */
  record OutcomeUnknown() implements Refusal {}

  /**
   * The disk of the coordinator failed during an increment, or full or failing disks have rejected
   * a proposal. A log may contain the version, so no node repeats the write.
   */
  record FailedOnDisk() implements Refusal {}

  /**
   * The origin of the write must give it another time: the key has a later version, or the clock of
   * a client is wrong. Nothing was written.
   */
  record WrongTime(HybridTime required) implements Refusal {}

  /**
   * A remove concerns many writes that the replicas do not store any more, because the key was
   * deleted and reaped since the client read it. Or the context or the write has a time far in the
   * future, which no stored version explains. Nothing was written.
   */
  record ContextOutdated() implements Refusal {}

  /**
   * The condition of a write to a consistent type does not hold. Nothing was written.
   *
   * @param revision revision of the key's value; 0 if it has none
   * @param modifiedMillis time of that value, in milliseconds since 1970; 0 if there is none
   */
  record ConditionFailed(long revision, long modifiedMillis) implements Refusal {}

  /**
   * A check of a conditional write in an ordinary bucket does not hold. Nothing was written.
   *
   * @param index the position of the first such check, from 0
   */
  record CheckFailed(int index) implements Refusal {}

  /**
   * No majority of the replicas of a key has voted. Nothing was written.
   *
   * @param why the replicas that did not vote, with their reasons
   */
  record NoMajority(String why) implements Refusal {}

  /** This node cannot serve requests yet: it is starting, or it has no ring. */
  record NotReady(String why) implements Refusal {}
}
