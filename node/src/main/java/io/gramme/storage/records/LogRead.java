package io.gramme.storage.records;

import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One read of a change log, as of its beginning. It continues without the lock of the logs.
 *
 * @param isContinued as in {@link LogPage}
 * @param after the position after which the entries begin
 * @param last no entry of the log has a higher position
 * @param end the position up to which no entry is going to be added
 */
record LogRead(
    LogHeads.Log log,
    LogHead head,
    boolean isContinued,
    LogPosition after,
    LogPosition last,
    LogPosition end) {

  record Found(List<LogPage.Entry> entries, boolean isCut) {}

  /** Finds the entries. Throws like {@link GroupCommit#scan}. */
  Found scan(GroupCommit writer, int max) {
    LogPosition from = after.isBefore(head.trimmed()) ? head.trimmed() : after;
    if (max < 1 || !from.isBefore(last) || !from.isBefore(end)) return new Found(List.of(), false);
    int limit = Math.min(max, LogPage.MAX_ENTRIES);
    List<LogPage.Entry> entries = new ArrayList<>();
    long[] keyBytes = {0};
    boolean[] isCut = {false};
    writer.scan(
        head.keys().after(from),
        head.keys().after(end),
        (key, value) -> {
          isCut[0] = entries.size() == limit || keyBytes[0] >= LogPage.MAX_KEY_BYTES;
          if (isCut[0]) return false;
          LogPage.Entry entry = LogKeys.entry(key, value);
          keyBytes[0] += entry.key().size();
          return entries.add(entry);
        });
    return new Found(entries, isCut[0]);
  }

  LogPage page(Found found, LogPosition trimmed) {
    List<LogPage.Entry> entries = found.entries();
    LogPosition reached = found.isCut() ? entries.get(entries.size() - 1).position() : end;
    boolean isRefilling = head.refill() == LogHead.Refill.REQUESTED;
    return new LogPage(
        head.id(), isContinued, trimmed, entries, reached, found.isCut(), isRefilling);
  }

  /** Passes the page to the listener, after a sync if a loss of power could revert the head. */
  void respond(GroupCommit writer, LogPage page, ChangeLogs.PageListener listener) {
    if (log.synced.filter(synced -> synced.refill() == head.refill()).isPresent()) {
      listener.found(page);
      return;
    }
    WriteListener afterSync =
        new WriteListener() {
          @Override
          public void stored() {
            log.synced = Optional.of(head);
            listener.found(page);
          }

          @Override
          public void failed(WriteFailure reason) {
            listener.failed();
          }
        };
    writer.syncAll(afterSync);
  }
}
