package io.gramme.antientropy;

import io.gramme.buckets.RaisedReplicas;
import io.gramme.buckets.ReplicaLines;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link RaisedReplicas} of a node over a restart, in a file that earlier versions
 * ignore. It has the former numbers. No data depend on the file, so its faults are only warnings.
 * Not thread-safe.
 */
public final class RaisedReplicasFile {

  private static final Logger LOG = LoggerFactory.getLogger(RaisedReplicasFile.class);
  private static final ReplicaLines LINES = new ReplicaLines("");

  private final DurableFile file;
  private RaisedReplicas stored = RaisedReplicas.NONE;
  private boolean isFailing;

  public RaisedReplicasFile(Path dataDirectory) {
    this.file = new DurableFile(dataDirectory.resolve("raised-replicas"));
  }

  RaisedReplicas read() {
    try {
      stored = new RaisedReplicas(LINES.parse(file.exists() ? file.text() : ""));
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("Cannot read the buckets with new replicas from {}: {}", file.path(), e.toString());
    }
    return stored;
  }

  /** Writes only what differs from the file. After a failure, the next call tries again. */
  void store(RaisedReplicas raised) {
    if (raised.equals(stored)) return;
    try {
      file.replace(LINES.text(raised.former()));
      stored = raised;
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) LOG.warn("Cannot write {}, will retry: {}", file.path(), e.toString());
      isFailing = true;
    }
  }
}
