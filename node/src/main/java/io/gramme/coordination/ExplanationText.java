package io.gramme.coordination;

import io.gramme.causality.Siblings;
import io.gramme.model.NodeId;
import io.gramme.quorum.Tally.Need;
import io.gramme.vnode.VnodeProtocol;
import java.util.List;
import java.util.stream.Collectors;

/** The public texts that explain a request to its client. */
final class ExplanationText {

  private ExplanationText() {}

  static void plan(
      Trace trace, NodeId self, int partition, List<NodeId> primaries, List<Need> needs) {
    String nodes = primaries.stream().map(NodeId::value).collect(Collectors.joining(" "));
    String counts =
        needs.stream()
            .map(need -> need.requirement() + "=" + need.required())
            .collect(Collectors.joining(" "));
    trace.note(
        "plans", self, "partition " + partition + ", primaries " + nodes + ", needs " + counts);
  }

  /** Records the response of a replica. */
  static void replied(Trace trace, VnodeProtocol.Reply reply, WritePlan plan) {
    if (reply instanceof VnodeProtocol.Refused refused)
      trace.note("refused", refused.from(), reason(refused.why()));
    else if (reply instanceof VnodeProtocol.VersionCreated created)
      trace.note("made it", created.from(), "now holds " + created(created.siblings(), plan));
    else if (reply instanceof VnodeProtocol.LaterVersionFound)
      trace.note("refused", reply.from(), "it stores a version with a later time");
    else trace.note("stored", reply.from(), "");
  }

  /** The released name of a reason. */
  static String reason(VnodeProtocol.Reason why) {
    return switch (why) {
      case DEADLINE_PASSED -> "STALE";
      case RING_CHANGED -> "RING_MOVED";
      case RING_BEHIND -> "NOT_YET";
      default -> why.name();
    };
  }

  static String found(VnodeProtocol.KeyRead read) {
    if (!read.siblings().isEmpty()) return versions(read.siblings());
    return read.isVerified() ? "nothing" : "nothing, and does not know what it lacks";
  }

  static String versions(Siblings siblings) {
    long tombstones = siblings.size() - siblings.values().count();
    String all = siblings.size() == 1 ? "1 version" : siblings.size() + " versions";
    return tombstones == 0 ? all : all + ", deleted: " + tombstones;
  }

  /** Without a context, a new version has a past only if it supersedes tombstones. */
  static String created(Siblings siblings, WritePlan plan) {
    boolean isOverTombstones =
        plan.seen().isEmpty()
            && siblings.size() == 1
            && !siblings.versions().get(0).past().withoutMarks().isEmpty();
    return versions(siblings) + (isOverTombstones ? ", which supersedes a deleted one" : "");
  }

  static String outcome(ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Found found) return versions(found.siblings());
    if (outcome instanceof ReadOutcome.Refused refused) return refusal(refused.why());
    return "nothing";
  }

  static String outcome(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written written)
      return "written; " + versions(written.siblings());
    if (outcome instanceof WriteOutcome.Refused refused) return refusal(refused.why());
    return "nothing to delete";
  }

  /** Uses the released names, which differ from those of the records. */
  private static String refusal(Refusal why) {
    String text = why.toString();
    if (why instanceof Refusal.RingChanged) text = "RingMoved[]";
    if (why instanceof Refusal.Unsatisfied) text = text.replace("unverified=", "uninformed=");
    return "refused: " + text;
  }
}
