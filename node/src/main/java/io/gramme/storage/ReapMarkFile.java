package io.gramme.storage;

import io.gramme.core.model.ReapMark;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@link ReapMark} of a data directory, in a file of its own, because earlier versions do not
 * change unknown files. Thread-safe.
 */
public final class ReapMarkFile {

  private static final String NAME = "reap-mark";
  private static final Pattern FORM = Pattern.compile("stored=(\\d{1,18})\nagreed=(\\d{1,18})\n");

  /** Earlier versions cannot read this form, and so take it for {@link ReapMark#FIRST} too. */
  private static final Pattern BY_TIME = Pattern.compile("current-until=(\\d{1,18})\n");

  private final DurableFile file;
  private volatile ReapMark mark;
  private volatile long currentUntilMillis;

  private ReapMarkFile(DurableFile file, ReapMark mark) {
    this.file = file;
    this.mark = mark;
  }

  /**
   * Reads the file. If it is missing or malformed, the directory counts as older than any reaping.
   */
  static ReapMarkFile read(Path root) throws IOException {
    DurableFile file = new DurableFile(root.resolve(NAME));
    String text = file.exists() ? file.text() : "";
    Matcher numbers = FORM.matcher(text);
    if (numbers.matches())
      return new ReapMarkFile(
          file, new ReapMark(Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2))));
    ReapMarkFile first = new ReapMarkFile(file, ReapMark.FIRST);
    Matcher time = BY_TIME.matcher(text);
    if (time.matches()) first.currentUntilMillis = Long.parseLong(time.group(1));
    return first;
  }

  /** Writes the mark of a new or restored directory. */
  public static ReapMarkFile create(Path root, ReapMark mark) throws IOException {
    ReapMarkFile created = new ReapMarkFile(new DurableFile(root.resolve(NAME)), mark);
    created.replace(mark);
    return created;
  }

  /**
   * Marks a directory from a backup that has no mark.
   *
   * @param untilMillis the time until which the ring cannot have reaped a later tombstone
   */
  public static void createByTime(Path root, long untilMillis) throws IOException {
    new DurableFile(root.resolve(NAME)).replace("current-until=" + untilMillis + "\n");
  }

  /**
   * Whether the time stands in for the mark, and shows that the directory lacks no reaped delete.
   */
  public boolean isCurrentAt(long nowMillis) {
    return nowMillis <= currentUntilMillis;
  }

  /**
   * The time at which the mark last rose, in milliseconds since 1970; 0 before the first reaping.
   */
  public long changedMillis() {
    return mark.agreed() == 0 ? 0 : file.path().toFile().lastModified();
  }

  public ReapMark mark() {
    return mark;
  }

  /**
   * Stores the higher numbers of both marks, synced.
   *
   * @return the stored mark
   * @throws StorageFailedException if the mark cannot be written
   */
  public synchronized ReapMark store(ReapMark higher) {
    ReapMark merged = mark.merge(higher);
    try {
      if (!merged.equals(mark)) replace(merged);
    } catch (IOException e) {
      throw new StorageFailedException("writing " + file.path() + ": " + e.getMessage(), e);
    }
    return merged;
  }

  private void replace(ReapMark next) throws IOException {
    file.replace("stored=" + next.stored() + "\nagreed=" + next.agreed() + "\n");
    mark = next;
    currentUntilMillis = 0;
  }
}
