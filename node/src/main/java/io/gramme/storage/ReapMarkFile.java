package io.gramme.storage;

import io.gramme.core.model.ReapMark;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@link ReapMark} of a data directory, in a file of its own, because earlier versions do not
 * change unknown files. Thread-safe.
 */
public final class ReapMarkFile {

  private static final Pattern FORM = Pattern.compile("stored=(\\d{1,18})\nagreed=(\\d{1,18})\n");

  private final DurableFile file;
  private volatile ReapMark mark;

  private ReapMarkFile(DurableFile file, ReapMark mark) {
    this.file = file;
    this.mark = mark;
  }

  /**
   * Reads the file. If it is missing or malformed, the directory counts as older than any reaping.
   */
  static ReapMarkFile read(Path root) throws IOException {
    DurableFile file = new DurableFile(root.resolve("reap-mark"));
    Matcher text = FORM.matcher(file.exists() ? file.text() : "");
    return new ReapMarkFile(
        file,
        text.matches()
            ? new ReapMark(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)))
            : ReapMark.FIRST);
  }

  /** Marks the directory as new, so that it accepts any number. */
  public static ReapMarkFile create(Path root) throws IOException {
    ReapMarkFile created =
        new ReapMarkFile(new DurableFile(root.resolve("reap-mark")), ReapMark.NEW);
    created.replace(ReapMark.NEW);
    return created;
  }

  ReapMark mark() {
    return mark;
  }

  /**
   * Stores the higher numbers of both marks, synced.
   *
   * @return the stored mark
   */
  synchronized ReapMark store(ReapMark higher) throws IOException {
    ReapMark merged = mark.merge(higher);
    if (!merged.equals(mark)) replace(merged);
    return merged;
  }

  private void replace(ReapMark next) throws IOException {
    file.replace("stored=" + next.stored() + "\nagreed=" + next.agreed() + "\n");
    mark = next;
  }
}
