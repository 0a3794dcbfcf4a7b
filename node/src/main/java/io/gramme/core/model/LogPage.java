package io.gramme.core.model;

import java.util.List;

/**
 * Consecutive entries of the change log that one node has for a bucket.
 *
 * @param id the id of the log, never {@link #NO_LOG}
 * @param isContinued whether the entries follow the reader's position. If not, the reader knew no
 *     log or one that is lost, and they follow {@link LogPosition#BEGINNING}
 * @param trimmed the last position that was deleted for its age; {@link LogPosition#BEGINNING} if
 *     the log has all its entries
 * @param entries in the order of their positions
 * @param end the position of a reader that has processed all these entries
 * @param isCut whether the log has further entries
 * @param isRefilling whether the log replaces a lost one, and does not name all keys of its node
 *     yet
 */
public record LogPage(
    long id,
    boolean isContinued,
    LogPosition trimmed,
    List<Entry> entries,
    LogPosition end,
    boolean isCut,
    boolean isRefilling) {

  /** The id that no log has. */
  public static final long NO_LOG = 0;

  public static final int MAX_ENTRIES = 1_000;

  /** The size of the keys after which a page is cut. */
  public static final int MAX_KEY_BYTES = 128 << 10;

  /**
   * The statement that the record of a key has changed.
   *
   * @param millis the node's time of the change, in milliseconds since 1970
   * @param key the name of the key in the bucket of the log
   */
  public record Entry(LogPosition position, long millis, Blob key) {}

  public LogPage {
    entries = List.copyOf(entries);
  }
}
