package io.gramme.storage.records;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The starts up to this one in which every write has changed the secondary indexes too. A small
 * file has the first and the last of them. Versions up to 0.2 do not update the file, so their
 * start ends the series.
 *
 * <p>The completion note of a partition names the start in which its entries became complete. It
 * counts only within the series.
 *
 * @param first the lowest note that counts; 0 if the series began with an empty database, whose
 *     partitions need no note
 * @param start the count of this start
 */
public record IndexSeries(int first, int start) {

  private static final Logger LOG = LoggerFactory.getLogger(IndexSeries.class);

  /**
   * The version of the rules for entries. A program with other rules cannot read the file, and
   * builds its own entries.
   */
  private static final String RULES = "rules=3\n";

  private static final Pattern TEXT =
      Pattern.compile("first=(\\d{1,10})\nlast=(\\d{1,10})\n" + RULES);

  /** The series of a database that is empty at this start. */
  public static IndexSeries ofEmpty(int start) {
    return new IndexSeries(0, start);
  }

  /** A series in which no earlier note counts. */
  public static IndexSeries beginningAt(int start) {
    return new IndexSeries(start, start);
  }

  /** The series in a file, if it ends with the previous start. Otherwise a new one. */
  public static IndexSeries continuing(DurableFile file, int previousStart, int start) {
    return new IndexSeries(firstOf(file, previousStart).orElse(start), start);
  }

  /** The series without the starts up to that of a failed write, which can leave wrong entries. */
  public IndexSeries after(StartValidity validity) {
    return new IndexSeries(Math.max(first, validity.firstValidStart()), start);
  }

  /** Records the series. After a failure, the next start begins a new one. */
  public void writeTo(DurableFile file) {
    try {
      file.replace("first=" + first + "\nlast=" + start + "\n" + RULES);
    } catch (IOException e) {
      LOG.warn(
          "Cannot write {}. The next start builds the indexes again: {}",
          file.path(),
          e.getMessage());
    }
  }

  /**
   * Whether a note counts.
   *
   * @param note 0 for a partition without one
   */
  boolean contains(long note) {
    return note >= first && note <= start;
  }

  private static OptionalInt firstOf(DurableFile file, int last) {
    try {
      Matcher text = TEXT.matcher(file.text());
      if (text.matches() && Long.parseLong(text.group(2)) == last) {
        long first = Long.parseLong(text.group(1));
        if (first <= last) return OptionalInt.of((int) first);
      }
    } catch (IOException e) {
      LOG.debug("{} is missing or unreadable", file.path(), e);
    }
    return OptionalInt.empty();
  }
}
