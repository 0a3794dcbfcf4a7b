package io.gramme.request.coordination;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The public texts that explain a request to its client. */
public final class ExplanationText {

  public static final String SUSPECTED = "the node is unreachable, and suspected to be down";
  public static final String DOWN = "the node is down";
  public static final String TIMEOUT_PASSED =
      "the timeout has passed, so other nodes replace slow ones";
  public static final String DEADLINE_PASSED = "the deadline has passed";

  private ExplanationText() {}

  public static void plan(
      Trace trace, NodeId self, int partition, List<NodeId> primaries, List<Need> needs) {
    String nodes = names(primaries);
    String counts =
        needs.stream()
            .map(need -> need.requirement() + "=" + need.required())
            .collect(Collectors.joining(" "));
    trace.note(
        "plans", self, "partition " + partition + ", primaries " + nodes + ", needs " + counts);
  }

  /** Records the response of a replica. */
  public static void replied(Trace trace, VnodeProtocol.Reply reply, WritePlan plan) {
    if (reply instanceof VnodeProtocol.Refused refused)
      trace.note("refused", refused.from(), reason(refused.why()));
    else if (reply instanceof VnodeProtocol.VersionQueued)
      trace.note("queued", reply.from(), "the version waits for its sync");
    else if (reply instanceof VnodeProtocol.VersionCreated created)
      trace.note("created", created.from(), "now stores " + created(created.siblings(), plan));
    else if (reply instanceof VnodeProtocol.LaterVersionFound)
      trace.note("refused", reply.from(), "it stores a version with a later time");
    else trace.note("stored", reply.from(), "");
  }

  /** Why a replica or a hint buffer has rejected a request. */
  public static String reason(Reason why) {
    return switch (why) {
      case OVERLOADED -> "the write queue is full";
      case HINTS_FULL -> "hint storage is full";
      case DEADLINE_PASSED -> "the request arrived after its deadline";
      case NO_SUCH_PARTITION -> "the ring of the node has no such partition";
      case DISK_FULL -> "the disk is full";
      case STORE_FAILED -> "the disk failed";
      case RECORD_DAMAGED -> "the record of the key is damaged";
      case TOO_MANY_SIBLINGS -> "the key has too many siblings";
      case OBJECT_TOO_LARGE -> "the siblings of the key are too large";
      case ANSWER_TOO_LARGE -> "the response is too large";
      case RING_CHANGED -> "the ring stamp of the request is below the fence";
      case RING_BEHIND -> "the ring of the node is not current yet";
      case WRONG_DATA_TYPE -> "the key has another data type";
      case STATE_TOO_LARGE -> "the state of the data type is too large";
      case TOO_MANY_PENDING_REMOVES -> "too many removes of the key wait for their writes";
      case CONTEXT_OUTDATED ->
          "the context is older than a delete of the key or a time is far ahead";
      case REPEAT_TOO_LATE -> "the retry came too late to be recognized";
      case UNVERIFIED -> "the replica is unverified";
      case INDEXES_INCOMPLETE -> "the indexes of the replica are incomplete";
      case NOT_ENROLLED -> "the replica does not vote yet";
    };
  }

  /** The end of a sentence about a write. */
  public static String durability(Durability durability) {
    return ", with durability " + durability.name().toLowerCase(Locale.ROOT);
  }

  public static String found(VnodeProtocol.KeyRead read) {
    if (!read.siblings().isEmpty()) return versions(read.siblings());
    return read.isVerified() ? "not found" : "not found, but the replica is unverified";
  }

  public static String versions(Siblings siblings) {
    long tombstones = siblings.size() - siblings.values().count();
    String all = siblings.size() == 1 ? "1 version" : siblings.size() + " versions";
    return tombstones == 0 ? all : all + ", tombstones: " + tombstones;
  }

  /** Without a context, a new version has a past only if it supersedes tombstones. */
  static String created(Siblings siblings, WritePlan plan) {
    boolean isOverTombstones =
        plan.seen().isEmpty()
            && siblings.size() == 1
            && !siblings.versions().get(0).past().withoutRequests().isEmpty();
    return versions(siblings) + (isOverTombstones ? ", which supersedes a tombstone" : "");
  }

  public static String outcome(ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Found found) return versions(found.siblings());
    if (outcome instanceof ReadOutcome.Refused refused) return refusal(refused.why());
    return "not found";
  }

  public static String outcome(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written written)
      return "written; " + versions(written.siblings());
    if (outcome instanceof WriteOutcome.Refused refused) return refusal(refused.why());
    return "nothing to delete";
  }

  private static String refusal(Refusal why) {
    return "rejected, because " + cause(why);
  }

  private static String cause(Refusal why) {
    if (why instanceof Refusal.Unsatisfied it) return shortfall(it);
    if (why instanceof Refusal.TokenUnsatisfied it)
      return "no response satisfies the token"
          + (it.silent().isEmpty() ? "" : "; missing: " + names(it.silent()));
    if (why instanceof Refusal.TimedOut) return DEADLINE_PASSED;
    if (why instanceof Refusal.Overloaded it) return it.what();
    if (why instanceof Refusal.NotReady it) return it.why();
    if (why instanceof Refusal.DiskError it) return it.kind().wireText();
    if (why instanceof Refusal.RingChanged) return "the ring has changed";
    if (why instanceof Refusal.QuorumExceedsReplicas it)
      return "the quorum is larger than N=" + it.replicas();
    if (why instanceof Refusal.TooManySiblings) return reason(Reason.TOO_MANY_SIBLINGS);
    if (why instanceof Refusal.ObjectTooLarge) return reason(Reason.OBJECT_TOO_LARGE);
    if (why instanceof Refusal.ExceedsIndex it) return it.sentence();
    if (why instanceof Refusal.WrongDataType) return reason(Reason.WRONG_DATA_TYPE);
    if (why instanceof Refusal.StateTooLarge) return reason(Reason.STATE_TOO_LARGE);
    if (why instanceof Refusal.ContextOutdated) return reason(Reason.CONTEXT_OUTDATED);
    if (why instanceof Refusal.WrongTime) return "the write needs another time";
    if (why instanceof Refusal.FailedOnDisk) return "the disk failed during the write";
    return "the outcome of an earlier attempt is unknown";
  }

  private static String shortfall(Refusal.Unsatisfied why) {
    String unverified =
        why.unverified().isEmpty() ? "" : "; unverified: " + names(why.unverified());
    return why.requirement()
        + " has "
        + why.got()
        + " of "
        + why.required()
        + " responses"
        + unverified;
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).collect(Collectors.joining(" "));
  }
}
