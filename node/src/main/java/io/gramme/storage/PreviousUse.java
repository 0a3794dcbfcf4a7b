package io.gramme.storage;

import io.gramme.storage.engine.CrashedLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the end of the previous start can have lost. The identity of the next start hides it.
 *
 * @param before the identity that it has left; empty if the directory is new or was emptied
 * @param start the start that follows it
 */
record PreviousUse(Optional<DirectoryIdentity> before, DirectoryState.Start start) {

  private static final String FORGETFUL = "the memory engine begins empty at every start";

  private static final String RESTARTED = "the machine restarted without a clean stop";

  private static final String WITHOUT_BOOT_ID =
      "there was no clean stop, and no boot id shows whether the machine restarted";

  Database.Past past() {
    if (before.isEmpty()) return Database.Past.NEW;
    if (before.get().suspect()) return Database.Past.SUSPECT;
    return before.get().clean() ? Database.Past.CLEAN : Database.Past.CRASHED;
  }

  /** Empty after a clean stop. */
  Optional<Loss> loss(Path database) throws IOException {
    if (before.isEmpty()) return Optional.of(Loss.EMPTY_DIRECTORY);
    boolean mayBeRestarted = mayBeRestarted(before.get());
    if (mayBeRestarted && new CrashedLogs(database).mayHaveGap())
      return Optional.of(Loss.POWER_LOSS_WITH_GAP);
    if (!start.isLasting()) return Optional.of(Loss.MEMORY_ENGINE);
    if (mayBeRestarted) return Optional.of(Loss.POWER_LOSS);
    return before.get().clean() ? Optional.empty() : Optional.of(Loss.KILL);
  }

  /** The text of the repair, if the {@link #loss} requires one. */
  String repairReason() {
    if (before.isEmpty()) return FullRepairs.NEW;
    if (!start.isLasting()) return FORGETFUL;
    return before.get().boot().equals(start.boot()) ? WITHOUT_BOOT_ID : RESTARTED;
  }

  /** Without a boot id, nothing distinguishes a loss of power from the end of the process. */
  private boolean mayBeRestarted(DirectoryIdentity last) {
    return !last.clean()
        && (start.boot().equals(BootId.UNKNOWN) || !last.boot().equals(start.boot()));
  }
}
