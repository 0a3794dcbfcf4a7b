package io.gramme.simulation.vnodes;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Value;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.vnode.MaintenanceProtocol;
import io.gramme.replica.vnode.TreeProtocol;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.replica.vnode.VoteProtocol;

/** The messages of vnodes and logs as lines of a trace. */
final class Messages {

  private Messages() {}

  /** Whether the trace omits a command, which recurs without a cause or has a line of its own. */
  static boolean isFrequent(Command command) {
    return command instanceof MaintenanceProtocol.Expire
        || command instanceof MaintenanceProtocol.FindTombstones
        || command instanceof TreeProtocol.GetRoots
        || command instanceof TreeProtocol.GetBranches
        || command instanceof TreeProtocol.GetLeaves
        || command instanceof VnodeProtocol.Get;
  }

  static String text(Command command) {
    if (command instanceof VoteProtocol.Prepare it)
      return "Prepare(%s, %d), stamp %d".formatted(it.key().name().text(), it.ballot(), it.stamp());
    if (command instanceof VoteProtocol.Accept it)
      return "Accept(%s, %s), stamp %d"
          .formatted(it.key().name().text(), text(Siblings.of(it.proposal())), it.stamp());
    if (command instanceof VnodeProtocol.Merge it)
      return "Merge(%s, %s)".formatted(it.key().name().text(), text(it.siblings(), it.policy()));
    if (command instanceof VnodeProtocol.CreateVersion it)
      return "CreateVersion(%s), N=%d".formatted(it.key().name().text(), it.policy().replicas());
    if (command instanceof VoteProtocol.Enrol it) return "Enrol(" + it.floor() + ")";
    return command.getClass().getSimpleName();
  }

  static String text(Reply reply) {
    if (reply instanceof VoteProtocol.Promised it)
      return text(it.siblings()) + (it.isVoted() ? ", voted" : ", not voted");
    if (reply instanceof VoteProtocol.Outbid it) return "outbid by " + it.number();
    if (reply instanceof VnodeProtocol.Refused it) return it.why().name();
    return reply.getClass().getSimpleName();
  }

  static String text(ChangesRead read) {
    return "the %slog of %s names %s"
        .formatted(
            read.page().isContinued() ? "" : "new ",
            read.from(),
            read.page().entries().stream().map(entry -> entry.key().text()).toList());
  }

  /** The value of a version; {@link Operation#NO_VALUE} for a tombstone or none. */
  static String valueOf(Siblings siblings) {
    return Ballots.current(siblings)
        .map(it -> it.payload() instanceof Value value ? value.data().text() : Operation.NO_VALUE)
        .orElse(Operation.NO_VALUE);
  }

  private static String text(Siblings siblings, ReplicationPolicy policy) {
    return policy.reconciliation() == Reconciliation.HIGHEST_BALLOT
        ? text(siblings)
        : Mirror.valuesOf(siblings) + ", N=" + policy.replicas();
  }

  private static String text(Siblings siblings) {
    if (siblings.isEmpty()) return "no record";
    return "%s of revision %d in ballot %d"
        .formatted(
            siblings.isDeleted() ? "tombstone" : valueOf(siblings),
            Ballots.revisionOf(siblings),
            Ballots.ballotOf(siblings));
  }
}
