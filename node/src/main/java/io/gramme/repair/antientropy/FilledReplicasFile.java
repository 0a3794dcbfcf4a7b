package io.gramme.repair.antientropy;

import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.ReplicaLines;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link FilledReplicas} of a node over a restart, in a file that earlier versions
 * ignore. A file that is behind the journal has too low numbers, and a missing one has none. Both
 * only cause a further comparison, so its faults are warnings. Not thread-safe.
 */
public final class FilledReplicasFile {

  private static final Logger LOG = LoggerFactory.getLogger(FilledReplicasFile.class);
  private static final ReplicaLines LINES = new ReplicaLines("");

  private final DurableFile file;
  private FilledReplicas stored = FilledReplicas.UNKNOWN;
  private boolean isFailing;

  public FilledReplicasFile(Path dataDirectory) {
    this.file = new DurableFile(dataDirectory.resolve("filled-replicas"));
  }

  FilledReplicas read() {
    try {
      stored = new FilledReplicas(LINES.parse(file.exists() ? file.text() : ""));
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("Cannot read the filled replicas from {}: {}", file.path(), e.toString());
    }
    return stored;
  }

  /**
   * Writes only known numbers that differ from the file. After a failure, the next call retries.
   */
  void store(FilledReplicas filled) {
    if (!filled.isKnown() || filled.equals(stored)) return;
    try {
      file.replace(LINES.text(filled.counts()));
      stored = filled;
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) LOG.warn("Cannot write {}, will retry: {}", file.path(), e.toString());
      isFailing = true;
    }
  }
}
