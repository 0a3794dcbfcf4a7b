package io.gramme.storage;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.records.ChangeLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads the change log of one bucket, and keeps its position like a cursor. */
public final class LogReader {

  public static final String NOT_LOGGED = "not logged";
  public static final String FAILED = "failed";

  private final Bucket bucket;
  private long id = LogPage.NO_LOG;
  private LogPosition position = LogPosition.BEGINNING;

  public LogReader(Bucket bucket) {
    this.bucket = bucket;
  }

  /** A reader at the end of the log. */
  public static LogReader now(Bucket bucket, ChangeLogs logs) {
    LogReader reader = new LogReader(bucket);
    reader.page(logs, 0);
    return reader;
  }

  /** A page, {@link #NOT_LOGGED} or {@link #FAILED}. The position stays. */
  public CompletableFuture<Object> ask(ChangeLogs logs, int max) {
    CompletableFuture<Object> result = new CompletableFuture<>();
    logs.read(
        bucket,
        id,
        position,
        max,
        new ChangeLogs.PageListener() {
          @Override
          public void found(LogPage page) {
            result.complete(page);
          }

          @Override
          public void notLogged() {
            result.complete(NOT_LOGGED);
          }

          @Override
          public void failed() {
            result.complete(FAILED);
          }
        });
    return result.orTimeout(1, TimeUnit.MINUTES);
  }

  public LogPage page(ChangeLogs logs, int max) {
    Object result = ask(logs, max).join();
    if (!(result instanceof LogPage page)) throw new AssertionError(result);
    id = page.id();
    position = page.end();
    return page;
  }

  /** The names in all further entries. */
  public List<String> keys(ChangeLogs logs) {
    List<String> keys = new ArrayList<>();
    LogPage page;
    do {
      page = page(logs, LogPage.MAX_ENTRIES);
      page.entries().forEach(entry -> keys.add(entry.key().text()));
    } while (page.isCut());
    return keys;
  }

  public long id() {
    return id;
  }

  public LogPosition position() {
    return position;
  }
}
