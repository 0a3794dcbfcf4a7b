package io.gramme.cli.backup;

import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.documents.RestoreMark;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.files.BackupSet;
import io.gramme.service.backup.files.KeyCounts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Restores backups into a running ring. It reads all keys once to count them, to compare the
 * properties of their buckets, and for the {@link DeleteChecks}. Then it sets the properties and
 * sends the keys.
 *
 * <p>It stores no progress, so each run sends everything. The nodes merge all siblings with their
 * dots and version vectors, and a key that arrives twice changes nothing.
 */
final class BackupUpload {

  private static final long BATCH_BYTES = 256 * 1024;
  private static final String PARTITIONS = "partitions";

  /** A scan keeps this many buckets in memory. It passes others on more than once. */
  private static final int MAX_KNOWN_BUCKETS = 10_000;

  private final BackupSet backups;
  private final PropertyRestore properties;
  private final DeleteChecks deletes;
  private final ClosedRing closed;
  private final RecordSender sender;
  private final ProgressMeter meter;
  private final long nowMillis = System.currentTimeMillis();
  private final KeyCounts sent = new KeyCounts(nowMillis);
  private final SortedSet<Integer> unsent = new TreeSet<>();
  private final List<String> tooLarge = new ArrayList<>();
  private final List<RecordBatch.Item> batch = new ArrayList<>();
  private long batchBytes;
  private Optional<HiddenValues> hidden = Optional.empty();
  private KeyCounts inBackups = new KeyCounts(nowMillis);

  BackupUpload(
      BackupSet backups,
      PropertyRestore properties,
      DeleteChecks deletes,
      ClosedRing closed,
      RecordSender sender,
      ProgressMeter meter) {
    this.backups = backups;
    this.properties = properties;
    this.deletes = deletes;
    this.closed = closed;
    this.sender = sender;
    this.meter = meter;
  }

  /**
   * Runs the restore. The report names a failure that follows the properties.
   *
   * @throws StoppedException if the properties cannot be restored, or a check fails; no key was
   *     sent then
   */
  UploadReport run() {
    if (!deletes.isForced() && closed.isIn(RestoreMark.Stage.ENDED)) return confirm();
    PropertyRestore.Result changes = prepare();
    return report(changes, sendAll().or(this::findHiddenAgain).or(this::open), false);
  }

  /** Clients may have changed the ring, so it receives nothing. */
  private UploadReport confirm() {
    hidden = Optional.of(deletes.requireAllKeys(backups.catalog(), keys -> scan(any -> {}, keys)));
    return report(new PropertyRestore.Result(List.of(), 0, List.of()), Optional.empty(), true);
  }

  private PropertyRestore.Result prepare() {
    try {
      PropertyRestore.Result changes = properties.run(this::scan);
      if (!deletes.isForced()) closed.beginSending();
      return changes;
    } catch (RuntimeException e) {
      closed.giveUp();
      throw e;
    }
  }

  /** The ring stays closed while a repetition can bring further keys. */
  private Optional<StoppedException> open() {
    try {
      if (unsent.isEmpty()) closed.open();
      return Optional.empty();
    } catch (StoppedException stop) {
      return Optional.of(stop);
    }
  }

  private UploadReport report(
      PropertyRestore.Result changes, Optional<StoppedException> stop, boolean hadEnded) {
    meter.end();
    return new UploadReport(
        backups.coverage(),
        backups.leftOut().sentences(),
        backups.users(),
        changes,
        inBackups,
        new UploadReport.Sent(
            sent,
            unsent,
            tooLarge,
            sender.pendingRepair(),
            hidden.orElseThrow(),
            stop,
            hadEnded,
            closed.isClosed()));
  }

  /** The first scan precedes all changes of properties. */
  private void scan(Consumer<Bucket> action) {
    if (hidden.isPresent()) scan(action, (key, siblings) -> {});
    else
      hidden =
          Optional.of(deletes.beforeWrites(backups.catalog(), keys -> scan(action, keys), closed));
  }

  private void scan(Consumer<Bucket> onBucket, DeleteChecks.Visitor onKey) {
    inBackups = new KeyCounts(nowMillis);
    Set<Bucket> known = new HashSet<>();
    forEachKey(
        "reading",
        (key, siblings) -> {
          inBackups.add(key, siblings);
          if (known.add(key.bucket())) onBucket.accept(key.bucket());
          if (known.size() == MAX_KNOWN_BUCKETS) known.clear();
          onKey.visit(key, siblings);
        });
  }

  private void forEachKey(String operation, DeleteChecks.Visitor action) {
    for (int partition = 0; partition < backups.partitions(); partition++) {
      backups.forEach(
          partition,
          (key, siblings) -> {
            action.visit(key, siblings);
            return true;
          });
      meter.show(operation, partition + 1, backups.partitions(), PARTITIONS);
    }
  }

  /** The ring may have reaped tombstones since the first scan. */
  private Optional<StoppedException> findHiddenAgain() {
    if (hidden.orElseThrow().keys() == 0) return Optional.empty();
    try {
      hidden =
          Optional.of(deletes.afterWrites(backups.catalog(), keys -> forEachKey("checking", keys)));
      return Optional.empty();
    } catch (StoppedException stop) {
      return Optional.of(stop);
    }
  }

  private Optional<StoppedException> sendAll() {
    for (int partition = 0; partition < backups.partitions(); partition++) {
      try {
        send(partition);
      } catch (StoppedException stop) {
        for (int rest = partition; rest < backups.partitions(); rest++) unsent.add(rest);
        return Optional.of(stop);
      }
      meter.show("sending", partition + 1, backups.partitions(), PARTITIONS);
    }
    sender.end(backups.partitions());
    return Optional.empty();
  }

  private void send(int partition) {
    backups.forEach(
        partition,
        (key, siblings) -> {
          if (backups.catalog().isConsistent(key.bucket().type()))
            addConsistent(key, siblings, partition);
          else add(new RecordBatch.Item(key, siblings), partition);
          return true;
        });
    flush(partition);
  }

  /**
   * A key has no proposal if an ordinary type has written it, and then lost its name to a
   * consistent one. The ring accepts its value only through a consensus round.
   */
  private void addConsistent(Key key, Siblings siblings, int partition) {
    Siblings current = Ballots.current(siblings).map(Siblings::of).orElse(Siblings.NONE);
    RecordBatch.Item item = new RecordBatch.Item(key, current);
    if (current.isEmpty() || Ballots.ballotOf(current) > 0) add(item, partition);
    else if (sender.sendIf(() -> new RecordBatch(List.of(item), List.of(0L)))
        == RecordSender.Sent.TOO_LARGE) onTooLarge(key, partition);
    else sent.add(key, current);
  }

  private void add(RecordBatch.Item item, int partition) {
    long bytes = item.bytes();
    if (batch.size() == RecordBatch.SLICE_ITEMS || batchBytes + bytes > BATCH_BYTES)
      flush(partition);
    batch.add(item);
    batchBytes += bytes;
  }

  private void flush(int partition) {
    if (!batch.isEmpty()) send(List.copyOf(batch), partition);
    batch.clear();
    batchBytes = 0;
  }

  /** A key that is too large for the node does not stop the others. */
  private void send(List<RecordBatch.Item> items, int partition) {
    if (sender.send(new RecordBatch(items), partition, backups.partitions())) {
      items.forEach(item -> sent.add(item.key(), item.siblings()));
    } else if (items.size() > 1) {
      items.forEach(item -> send(List.of(item), partition));
    } else {
      onTooLarge(items.get(0).key(), partition);
    }
  }

  private void onTooLarge(Key key, int partition) {
    unsent.add(partition);
    if (tooLarge.size() < UploadReport.MAX_NAMED) tooLarge.add(key.path());
  }
}
