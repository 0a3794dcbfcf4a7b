package io.gramme.bench.export;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.DotSequence;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import io.gramme.core.model.Value;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupRepository;
import io.gramme.service.backup.files.NodeBackup;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.journal.JournalCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Semaphore;

/**
 * The data directory of a member that stores every key. The store and the backup of a node write
 * its files, but no node runs.
 */
final class StoppedMember implements AutoCloseable, WriteListener {

  static final String BUCKET = "measured";
  static final int PARTITIONS = 64;
  static final int REPLICAS = 3;

  private static final int WRITES_AT_ONCE = 1_000;
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(REPLICAS, Reconciliation.LAST_WRITE_WINS);

  private final Path root;
  private final DataDirectory records;
  private final DataDirectory hints;
  private final Semaphore room = new Semaphore(WRITES_AT_ONCE);
  private volatile Optional<WriteFailure> failure = Optional.empty();

  /**
   * @param journal the folder of a {@link RingJournal}
   */
  StoppedMember(NodeId id, Path root, Path journal) throws IOException {
    this.root = root;
    this.records = open(root, id);
    this.hints = open(root.resolve("hints"), id);
    records.repairs().pending().forEach(records.repairs()::complete);
    new JournalCopy(journal).copyTo(root);
  }

  private static DataDirectory open(Path folder, NodeId id) {
    return DataDirectory.open(
        folder, Optional.of(id), 1, StorageSettings.DEFAULTS, new SecureRandom()::nextLong);
  }

  /** Stores the keys with these numbers. Equal arguments give equal records. */
  void store(int from, int to, int valueBytes) {
    Partitions partitions = new Partitions(PARTITIONS);
    Random random = new Random(from);
    byte[] noise = new byte[(valueBytes + 1) / 2];
    for (int i = from; i < to; i++) {
      random.nextBytes(noise);
      Value value = Value.text(HexFormat.of().formatHex(noise).substring(0, valueBytes));
      Version version =
          new Version(new Dot(1, 1), HybridTime.ofMillis(i + 1L), VersionVector.EMPTY, value);
      Key key = Key.of(BUCKET, "key-" + i);
      LocalRecord record = new LocalRecord(Siblings.of(version), DotSequence.NONE, POLICY);
      room.acquireUninterruptibly();
      records.store(partitions.of(key)).put(key, LocalRecord.NONE, record, Durability.OS, this);
    }
    room.acquireUninterruptibly(WRITES_AT_ONCE);
    room.release(WRITES_AT_ONCE);
    if (failure.isPresent())
      throw new IllegalStateException("a write has failed: " + failure.get());
  }

  @Override
  public void stored() {
    room.release();
  }

  @Override
  public void failed(WriteFailure reason) {
    failure = Optional.of(reason);
    room.release();
  }

  /** Replaces the member's backup, as a part of the {@code backup --all} with this start. */
  void backUp(Path backups, Instant run) {
    var ring = new BackupManifest.RingInfo(1, PARTITIONS, 0);
    var options = new NodeBackup.Options(ring, 1, () -> Long.MAX_VALUE, false, Optional.of(run));
    var repository = new BackupRepository(backups.resolve(records.nodeId().value()));
    new NodeBackup(root, records, hints, repository)
        .run(options, System.currentTimeMillis(), progress -> {}, () -> false);
  }

  @Override
  public void close() {
    try (records) {
      hints.close();
    }
  }
}
