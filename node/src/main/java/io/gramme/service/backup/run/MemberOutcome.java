package io.gramme.service.backup.run;

import io.gramme.documents.BackupState;
import java.util.Optional;

/** A member with the result of its backup. */
public record MemberOutcome(MemberBackup member, NodeLink.Response response) {

  public boolean isDone() {
    return response.isDone();
  }

  /** The state of a backup that {@link #isDone}. */
  public BackupState state() {
    return MemberBackup.stateIn(response);
  }

  BackupState.Result backup() {
    return state().result();
  }

  public boolean isUnrepaired() {
    return backup().repairPending().orElse(false);
  }

  boolean isUnfilled() {
    return !backup().replicasFilled().orElse(false);
  }

  boolean hasUnfilledBuckets() {
    return isUnfilled() && backup().filledDigest().isPresent();
  }

  boolean isFilledLike(MemberOutcome other) {
    Optional<String> digest = backup().filledDigest();
    return digest.isPresent() && digest.equals(other.backup().filledDigest());
  }
}
