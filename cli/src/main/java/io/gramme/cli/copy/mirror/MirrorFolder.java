package io.gramme.cli.copy.mirror;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.copy.importing.StateDirectory;
import io.gramme.cli.copy.mirror.Progress.Place;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.model.Bucket;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The state directory of a mirror: that of an import, with the progress, the conflicts and the
 * metrics. Each method throws {@link UncheckedIOException} if a file cannot be written.
 */
final class MirrorFolder implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String METRICS =
      """
      # HELP gramme_mirror_complete_timestamp_seconds The target has every change before this time; 0 during the first copy.
      # TYPE gramme_mirror_complete_timestamp_seconds gauge
      gramme_mirror_complete_timestamp_seconds %s
      # HELP gramme_mirror_conflicts Keys, buckets and types that the mirror cannot copy.
      # TYPE gramme_mirror_conflicts gauge
      gramme_mirror_conflicts %d
      """;

  private final StateDirectory state;
  private final DurableFile progressFile;
  private final DurableFile rejectedFile;
  private final Conflicts conflicts;
  private final LateWrites lateWrites;
  private Progress progress = Progress.start();
  private String rejected = "";

  private MirrorFolder(StateDirectory state, Console console) throws IOException {
    this.state = state;
    this.progressFile = new DurableFile(state.path().resolve("progress.json"));
    this.rejectedFile = new DurableFile(state.path().resolve("rejected.jsonl"));
    this.conflicts = new Conflicts(console);
    this.lateWrites = new LateWrites(new DurableFile(state.path().resolve("unconfirmed")));
    if (progressFile.exists()) read();
    else store(0, Map.of());
  }

  /**
   * Locks and reads a folder, or creates it.
   *
   * @throws StoppedException if another command uses it, or it is damaged
   */
  static MirrorFolder open(Path path, Console console) throws IOException {
    StateDirectory state = StateDirectory.open(path, "mirror");
    try {
      return new MirrorFolder(state, console);
    } catch (IOException | RuntimeException e) {
      state.close();
      throw e;
    }
  }

  private void read() throws IOException {
    try {
      progress = Progress.of(JSON.readTree(progressFile.text()));
      if (rejectedFile.exists()) rejected = rejectedFile.text();
      List<JsonNode> lines = new ArrayList<>();
      for (String line : rejected.lines().toList()) lines.add(JSON.readTree(line));
      conflicts.restore(lines, progress.unnamedConflicts());
    } catch (JacksonException | CharacterCodingException | IllegalArgumentException damaged) {
      throw new StoppedException(
          Exit.REFUSED,
          state.path()
              + " is damaged, or belongs to a later version of this program. Name a new folder"
              + " with --state, and add --once --resync.");
    }
  }

  Progress progress() {
    return progress;
  }

  Conflicts conflicts() {
    return conflicts;
  }

  LateWrites lateWrites() {
    return lateWrites;
  }

  Path rejectedFile() {
    return rejectedFile.path();
  }

  /** The writer of the latest run. */
  ImportWriter writer() {
    return state.writer();
  }

  /** Begins a run that supersedes all earlier ones of a writer. */
  void beginRunAfter(ImportWriter earlier) {
    try {
      state.beginRunAfter(earlier);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sets the rings that the next {@link #store} writes together with its places. */
  void bindTo(Progress.Rings rings) {
    progress = progress.with(rings);
  }

  void store(long round, Map<Bucket, Place> places) {
    store(round, places, progress.directories());
  }

  /** Stores the conflicts first: a cursor must not pass a key that neither side names. */
  void store(long round, Map<Bucket, Place> places, Set<String> directories) {
    Progress next =
        new Progress(
            progress.folder(), round, places, conflicts.unnamed(), directories, progress.rings());
    String lines = conflicts.lines();
    try {
      if (!lines.equals(rejected) || !rejectedFile.exists()) rejectedFile.replace(lines);
      rejected = lines;
      progressFile.replace(next.document().toString());
      progress = next;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the metrics. Unlike the other files, another user may read them. */
  void publish(MirrorRecord record) {
    Path next = state.path().resolve("metrics.new");
    try {
      Files.writeString(
          next,
          String.format(
              Locale.ROOT,
              METRICS,
              BigDecimal.valueOf(record.completeMillis(), 3),
              record.conflicts()));
      Files.move(next, state.path().resolve("metrics.prom"), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    state.close();
  }
}
