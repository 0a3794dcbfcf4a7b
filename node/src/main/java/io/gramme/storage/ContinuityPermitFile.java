package io.gramme.storage;

import io.gramme.storage.engine.CrashedLogs;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.records.ContinuityPermit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file of a {@link ContinuityPermit}, with its id and the start that granted it. It exists from
 * the first enrolment on.
 *
 * @param root the data directory
 * @param database the folder of its database
 * @param startCount the count of this start
 */
record ContinuityPermitFile(Path root, Path database, int startCount)
    implements ContinuityPermit.Disk {

  private static final Pattern TEXT = Pattern.compile("id=(\\p{XDigit}{16})\nstart=(\\d{1,10})\n");

  /**
   * The stored id; {@link ContinuityPermit#NONE} if the file is missing, malformed or too old.
   *
   * @param firstValidStart the start after the last one with a failed write or damage. An engine
   *     can restore a failed batch at the next start, so even a permit from after the failure ends
   *     with its start
   */
  long read(int firstValidStart) throws IOException {
    if (!Files.exists(path())) return ContinuityPermit.NONE;
    Matcher text = TEXT.matcher(Files.readString(path(), StandardCharsets.ISO_8859_1));
    boolean isValid = text.matches() && Long.parseLong(text.group(2)) >= firstValidStart;
    return isValid ? HexFormat.fromHexDigitsToLong(text.group(1)) : ContinuityPermit.NONE;
  }

  /**
   * Prepares the logs that a crash has left for further votes, before the database opens. It syncs
   * them, because the engine restores a vote whose sync had not ended.
   *
   * @return false if the start is going to cut off a record that may be a synced vote
   */
  boolean secureLogs() throws IOException {
    if (!Files.isDirectory(database) || new CrashedLogs(database).mayLackSyncedWrite())
      return false;
    syncDatabase();
    return true;
  }

  /** A synced write of LevelDB syncs only the newest log, and an older one can still be in use. */
  @Override
  public void syncDatabase() throws IOException {
    new DurableFolder(database).syncFiles(FolderInspection.LOGS);
  }

  @Override
  public void store(long id) throws IOException {
    new DurableFile(path())
        .replace("id=" + HexFormat.of().toHexDigits(id) + "\nstart=" + startCount + "\n");
  }

  @Override
  public void delete() throws IOException {
    Files.deleteIfExists(path());
    // An earlier call may have deleted the file and failed to sync.
    new DurableFolder(root).sync();
  }

  private Path path() {
    return root.resolve("voter-permit");
  }
}
