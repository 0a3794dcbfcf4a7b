package io.gramme.cli;

import io.gramme.cli.ReportedRows.Row;
import io.gramme.client.Change;
import io.gramme.client.Changes;
import io.gramme.client.Follower;
import io.gramme.client.GrammeException;
import io.gramme.client.Name;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@link ReportedRows} of change feeds. */
final class ReportedFeeds {

  private static final int MAX_PAGES = 5;

  private ReportedFeeds() {}

  static List<Row<?>> rows() {
    return List.of(
        ReportedRows.command("feed @ --all", ReportedRows::namesAllKeys),
        new Row<>(
                "changes()",
                ReportedFeeds::changed,
                (cell, keys) -> {
                  if (keys.isPresent()) ReportedRows.namesAllKeys(cell, keys.get());
                })
            .creating(ReportedFeeds::storeCursor),
        new Row<>("follow()", ReportedFeeds::followed, ReportedRows::namesAllKeys));
  }

  private static Path cursorFile(ReportedCell cell) {
    return cell.folder().resolve(cell.name() + ".cursor");
  }

  private static void storeCursor(ReportedCell cell) throws IOException {
    Files.writeString(cursorFile(cell), cell.bucket().changes("", 1, Duration.ZERO).cursor());
  }

  /** The keys up to the first complete page; empty if there is none. */
  private static Optional<String> changed(ReportedCell cell) throws IOException {
    List<Name> keys = new ArrayList<>();
    String cursor = Files.readString(cursorFile(cell));
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      Changes<String> page = cell.bucket().changes(cursor, 2, Duration.ZERO);
      page.changes().forEach(it -> keys.add(it.key()));
      if (page.isComplete()) return Optional.of(ReportedRows.lines(keys.stream()));
      cursor = page.cursor();
    }
    return Optional.empty();
  }

  private static String followed(ReportedCell cell) {
    FirstMirror mirror = new FirstMirror();
    cell.bucket().follow("", mirror);
    return ReportedRows.lines(mirror.keys.stream());
  }

  /** Stops at its first commit, or throws the first failure. */
  private static final class FirstMirror implements Follower<String> {

    private final List<Name> keys = new ArrayList<>();
    private boolean isCommitted;

    @Override
    public void beginAgain() {
      keys.clear();
    }

    @Override
    public void apply(Change<String> change) {
      keys.add(change.key());
    }

    @Override
    public void commit(String cursor) {
      isCommitted = true;
    }

    @Override
    public void onRetry(GrammeException failure) {
      throw failure;
    }

    @Override
    public boolean isStopped() {
      return isCommitted;
    }
  }
}
