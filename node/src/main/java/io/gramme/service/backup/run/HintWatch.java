package io.gramme.service.backup.run;

import io.gramme.documents.Documents;
import io.gramme.documents.HintStatus;
import io.gramme.service.backup.run.NodeLink.Response;
import java.util.Optional;

/**
 * Notices whether a member delivers hints that it had before a series of backups. Such a write is
 * in no backup if it arrives after that of its target, and leaves before that of the member.
 *
 * @param before the response of the member before the first backup
 */
record HintWatch(MemberBackup member, Response before) {

  private static final String PATH = "/admin/hints";

  static HintWatch begin(MemberBackup member) {
    return new HintWatch(member, member.link().read(PATH));
  }

  boolean mayHaveDelivered() {
    return hintsIn(before).map(this::mayHaveDeliveredSince).orElse(true);
  }

  private boolean mayHaveDeliveredSince(HintStatus first) {
    if (first.isCounted() && first.hints() == 0) return false;
    // A restart resets the count of deliveries.
    return hintsIn(member.link().read(PATH))
        .map(now -> delivered(now) != delivered(first) || now.hints() < first.hints())
        .orElse(true);
  }

  private static Optional<HintStatus> hintsIn(Response response) {
    return response.isDone()
        ? Documents.tryRead(response.tree(), HintStatus.class)
        : Optional.empty();
  }

  private static long delivered(HintStatus status) {
    return status.targets().values().stream().mapToLong(HintStatus.Target::delivered).sum();
  }
}
