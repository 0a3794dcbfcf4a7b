package io.gramme.cli.backup;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.documents.Documents;
import io.gramme.documents.HintStatus;
import java.util.Optional;

/**
 * Notices whether a member delivers hints that it had before a series of backups. Such a write is
 * in no backup if it arrives after that of its target, and leaves before that of the member.
 *
 * @param before empty if the member has not shown its hints
 */
record HintWatch(MemberBackup member, Optional<HintStatus> before) {

  private static final String PATH = "/admin/hints";

  static HintWatch begin(MemberBackup member) throws NodeUnreachableException {
    return new HintWatch(member, hintsIn(member.read(PATH)));
  }

  boolean mayHaveDelivered() {
    if (before.isEmpty()) return true;
    HintStatus first = before.get();
    if (first.isCounted() && first.hints() == 0) return false;
    // A restart resets the count of deliveries.
    return hintsIn(member.ask(PATH))
        .map(now -> delivered(now) != delivered(first) || now.hints() < first.hints())
        .orElse(true);
  }

  private static Optional<HintStatus> hintsIn(NodeResponse response) {
    return response.isDone()
        ? Documents.tryRead(response.tree(), HintStatus.class)
        : Optional.empty();
  }

  private static long delivered(HintStatus status) {
    return status.targets().values().stream().mapToLong(HintStatus.Target::delivered).sum();
  }
}
