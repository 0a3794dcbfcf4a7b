package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.storage.entries.DeadRanges;
import io.gramme.storage.entries.KeyRange;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The progress of one compaction of the whole database. It is due if a version without {@link
 * DeadRanges} may have deleted entries: the file then does not name the previous start. Not
 * thread-safe.
 */
public final class Sweep {

  private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
  private static final Pattern TEXT = Pattern.compile("start=(\\d+)\nuntil=((?:[0-9a-f]{2})+)\n");

  private final DurableFile file;
  private final int start;
  private KeyRange rest;

  /**
   * Reads the progress, and records this start.
   *
   * @param previousStart 0 for a new directory
   */
  public Sweep(Path root, int previousStart, int start) {
    this.file = new DurableFile(root.resolve("swept"));
    this.start = start;
    this.rest = previousStart == 0 ? KeyRange.ALL.after(KeyRange.ALL) : read(previousStart);
    store();
  }

  /** Records that the database of a stopped node has no deleted entries. */
  public static void skip(Path root, int lastStart) {
    new Sweep(root, 0, lastStart);
  }

  /** The keys that are not compacted yet. */
  KeyRange rest() {
    return rest;
  }

  /** Records the compaction of a beginning of {@link #rest}. */
  void onCompacted(KeyRange beginning) {
    rest = rest.after(beginning);
    store();
  }

  private KeyRange read(int previousStart) {
    try {
      Matcher text = TEXT.matcher(file.text());
      if (text.matches() && text.group(1).equals(Integer.toString(previousStart)))
        return new KeyRange(Blob.wrap(HexFormat.of().parseHex(text.group(2))), KeyRange.ALL.to());
    } catch (IOException e) {
      LOG.debug("{} is missing or unreadable", file.path(), e);
    }
    return KeyRange.ALL;
  }

  /** After a failure, the next start compacts the database once more. */
  private void store() {
    try {
      String until = HexFormat.of().formatHex(rest.from().bytes());
      file.replace("start=" + start + "\nuntil=" + until + "\n");
    } catch (IOException e) {
      LOG.debug("Cannot write {}", file.path(), e);
    }
  }
}
