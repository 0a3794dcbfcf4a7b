package io.gramme.cli.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.keys.QueryResults;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import java.util.List;
import java.util.Optional;

/**
 * One call of the command: all keys if necessary, and then pages of changes. Each method throws a
 * {@link StoppedException} if the command cannot continue.
 *
 * @param file empty if the cursor is not kept
 */
record FeedRun(FeedReads reads, FeedOutput output, Optional<CursorFile> file, Mode mode) {

  /**
   * @param lists whether a beginning prints all keys
   * @param follows whether the command waits for further changes
   */
  record Mode(boolean lists, boolean follows) {}

  void run() {
    String cursor = first();
    while (!Thread.currentThread().isInterrupted()) {
      FeedReads.Result result = reads.after(cursor, mode.follows());
      if (result instanceof FeedReads.Gone gone) {
        cursor = resynchronize(gone.reason());
        continue;
      }
      FeedPage page = ((FeedReads.Read) result).page();
      page.changes().forEach(output::change);
      cursor = store(page.cursor());
      if (!mode.follows() && isLast(page)) return;
    }
  }

  private String first() {
    Optional<String> stored = file.flatMap(CursorFile::cursor);
    if (stored.isPresent()) return stored.get();
    if (mode.lists() || file.filter(CursorFile::isListing).isPresent()) return list();
    String now = store(reads.now());
    output.note("The feed begins now. To print the existing keys first, begin with --all.");
    return now;
  }

  /** No page is complete while a member is unreachable or refills its log. */
  private boolean isLast(FeedPage page) {
    if (page.isComplete()) return true;
    if (!page.changes().isEmpty()) return false;
    output.note("Not all members have sent their whole logs. The next call prints the rest.");
    return true;
  }

  private String resynchronize(String reason) {
    if (!mode.lists())
      throw new StoppedException(
          Exit.REFUSED, reason + "\nAdd --all to resynchronize with all keys of the bucket.");
    output.note("Resynchronizing: " + reason);
    return list();
  }

  /** The cursor is older than the list, so the feed has each write that the list misses. */
  private String list() {
    String now = reads.now();
    QueryResults keys = reads.keys();
    List<ObjectNode> first = keys.nextValues(Long.MAX_VALUE);
    // The reader discards its mirror at the next line, and the old cursor may become valid again.
    file.ifPresent(CursorFile::storeListing);
    output.begin();
    first.forEach(output::listed);
    while (keys.hasNext()) keys.nextValues(Long.MAX_VALUE).forEach(output::listed);
    output.listed();
    return store(now);
  }

  private String store(String cursor) {
    if (file.isPresent()) {
      output.sync();
      file.get().store(cursor);
    }
    return cursor;
  }
}
