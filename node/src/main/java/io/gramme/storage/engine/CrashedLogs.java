package io.gramme.storage.engine;

import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The write-ahead logs of a database that was not closed. They show two kinds of loss, and only
 * until an engine opens them.
 *
 * @param database the folder of the database
 */
public record CrashedLogs(Path database) {

  /** Whether a loss of power can have taken the end of one log, and kept the next. */
  public boolean mayHaveGap() throws IOException {
    List<Path> logs = logs();
    if (logs.size() < 2) return false;
    var sequence = new LogSequence();
    LogInspection.of(logs.get(0), sequence);
    // No earlier record shows how many writes an empty first log had.
    boolean isFirstEmpty = !sequence.hasRecords();
    for (Path log : logs.subList(1, logs.size())) LogInspection.of(log, sequence);
    return sequence.hasGap() || isFirstEmpty && sequence.hasRecords();
  }

  /** Whether a log ends with a changed record, which may have been a synced write. */
  public boolean mayLackSyncedWrite() throws IOException {
    for (Path log : logs()) if (LogInspection.endsAtChangedFragment(log)) return true;
    return false;
  }

  private List<Path> logs() throws IOException {
    return Files.isDirectory(database)
        ? new DurableFolder(database).files(FolderInspection.LOGS)
        : List.of();
  }
}
