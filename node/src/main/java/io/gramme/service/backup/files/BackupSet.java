package io.gramme.service.backup.files;

import io.gramme.cluster.access.AccessEntries;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.RecordCursor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Backups of one ring, read together without a node: their bucket properties, their coverage, and
 * each key once. It never writes into the backups. Its memory grows with the number of backups, and
 * not with their size. Not thread-safe.
 *
 * <p>It leaves out the backup of a former member, unless the operator has named it. That backup
 * stays in a shared folder, and has keys that the ring has deleted and reaped since. The same holds
 * for a member's backup that is older than a reaping, unless the operator has named its file.
 */
public final class BackupSet implements AutoCloseable {

  /** Receives the keys of a partition. */
  @FunctionalInterface
  public interface Visitor {

    /**
     * Receives the next key.
     *
     * @return whether to continue
     */
    boolean visit(Key key, Siblings siblings);
  }

  /** A cursor with its next item. */
  private record Head(RecordCursor.Item item, RecordCursor cursor) {}

  private final WorkFolder work;
  private final Map<Path, UnpackedBackup> opened = new LinkedHashMap<>();
  private final SortedMap<NodeId, Path> leftOut = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final BucketHistory history = new BucketHistory();
  private RingState state = RingState.BLANK;

  private BackupSet(WorkFolder work) {
    this.work = work;
  }

  /**
   * Compares all files with their checksums, and opens the backups.
   *
   * @param work the parent of a temporary folder, which needs room for the logs of the backups
   * @param listener receives the number of bytes of each read
   * @throws DirectoryRefusedException if a backup is damaged, or belongs to another ring
   * @throws StorageFailedException if a backup cannot be read, or the folder cannot be written
   */
  public static BackupSet open(BackupSelection selection, Path work, LongConsumer listener) {
    return openIntact(
        selection,
        work,
        listener,
        (manifest, reason) -> {
          throw new DirectoryRefusedException(manifest + ": " + reason);
        });
  }

  /**
   * Like {@link #open}, but continues without the backups that are damaged.
   *
   * @param whenDamaged receives the manifest of each such backup, and the reason
   */
  public static BackupSet openIntact(
      BackupSelection selection,
      Path work,
      LongConsumer listener,
      BiConsumer<Path, String> whenDamaged) {
    BackupSet set = new BackupSet(WorkFolder.in(work));
    try {
      List<Path> manifests = selection.manifests();
      for (int i = 0; i < manifests.size(); i++)
        set.add(manifests.get(i), set.work.path().resolve("backup-" + i), listener, whenDamaged);
      set.notes.addAll(selection.otherHistories());
      set.leaveOutFormerMembers(selection);
      set.leaveOutOutdated(selection);
      return set;
    } catch (RuntimeException | Error e) {
      set.close();
      throw e;
    }
  }

  private void add(
      Path manifest, Path folder, LongConsumer listener, BiConsumer<Path, String> whenDamaged) {
    UnpackedBackup backup;
    try {
      backup = UnpackedBackup.open(manifest, folder, listener, history);
    } catch (DirectoryRefusedException e) {
      whenDamaged.accept(manifest, e.getMessage());
      return;
    } catch (IOException e) {
      throw new StorageFailedException(
          "unpacking %s in %s: %s. If that disk is full, name another: --work DIR"
              .formatted(manifest, work.path().getParent(), e),
          e);
    }
    opened.put(manifest, backup);
    RingState own = backup.state();
    if (!state.isBlank() && !own.isBlank() && !state.identity().isSameHistory(own.identity()))
      throw new DirectoryRefusedException(
          manifest
              + " belongs to another ring than the backups before it. Name the backups of one"
              + " ring at a time");
    state = state.merge(own.everything());
  }

  private void leaveOutFormerMembers(BackupSelection selection) {
    for (Path manifest : List.copyOf(opened.keySet())) {
      UnpackedBackup backup = opened.get(manifest);
      if (selection.named().contains(manifest) || !isOfFormerMember(backup)) continue;
      leftOut.put(backup.node(), manifest);
      opened.remove(manifest).close();
    }
    opened.values().forEach(each -> leftOut.remove(each.node()));
  }

  private void leaveOutOutdated(BackupSelection selection) {
    Map<Path, BackupManifest> all = backups();
    all.forEach(
        (manifest, backup) -> {
          if (isOfFormerMember(opened.get(manifest))
              || !BackupAge.canReviveKeys(backup, all.values())) return;
          String fact =
              "backup of "
                  + backup.origin().node()
                  + " is older than deletes that the ring has reaped";
          if (selection.namedFiles().contains(manifest)) {
            warnings.add("the " + fact + ", so deleted keys can return from " + manifest + ".");
            return;
          }
          notes.add(
              "The %s, and is left out. If it has the only copy of keys, also name %s; deleted keys can then return."
                  .formatted(fact, manifest));
          opened.remove(manifest).close();
        });
  }

  /** A warning for operators on each named backup of a member that can bring deleted keys back. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  private boolean isOfFormerMember(UnpackedBackup backup) {
    return backup.state().ring().isPresent()
        && state.ring().filter(ring -> !ring.participants().contains(backup.node())).isPresent();
  }

  /** The backups that are open, by their manifest files and in the order of these. */
  public Map<Path, BackupManifest> backups() {
    Map<Path, BackupManifest> backups = new LinkedHashMap<>();
    opened.forEach((manifest, each) -> backups.put(manifest, each.backup()));
    return backups;
  }

  /** Sentences for operators that name each backup that is left out, and how to include it. */
  public List<String> leftOutSentences() {
    List<String> sentences = new ArrayList<>(notes);
    leftOut.forEach(
        (node, manifest) ->
            sentences.add(
                ("The backup of the former member %s is left out. If it has the only copy of keys"
                        + " (n_val 1 after force-remove), also name %s; deleted keys can then"
                        + " return.")
                    .formatted(node, manifest.getParent())));
    return sentences;
  }

  /** The number of partitions; 0 if no node had a ring. */
  public int partitions() {
    int named =
        backups().values().stream().mapToInt(each -> each.ringInfo().partitions()).max().orElse(0);
    return state.ring().map(Ring::partitions).orElse(named);
  }

  /** The bucket types and properties. Where the backups differ, the later change applies. */
  public BucketCatalog catalog() {
    return history.catalog();
  }

  /** The names of the users. Where the backups differ, their changes are merged. */
  public SortedSet<String> users() {
    AccessEntries all = AccessEntries.EMPTY;
    for (UnpackedBackup each : opened.values()) all = all.with(each.access().encoded());
    return all.userNames();
  }

  /** What the backups cover of the newest ring in any of them. */
  public BackupCoverage coverage() {
    List<BackupCoverage.Source> sources =
        opened.values().stream().flatMap(each -> sourceOf(each).stream()).toList();
    return state
        .ring()
        .map(ring -> BackupCoverage.of(ring, catalog(), sources, history::createdMillis))
        .orElse(BackupCoverage.NO_RING);
  }

  private Optional<BackupCoverage.Source> sourceOf(UnpackedBackup unpacked) {
    BackupManifest backup = unpacked.backup();
    BackupAge age = BackupAge.of(backup, backups().values());
    return unpacked
        .state()
        .ring()
        .map(
            ring ->
                new BackupCoverage.Source(
                    unpacked.node(),
                    ring,
                    backup.origin().needsRepair(),
                    backup.ringInfo().filled(),
                    age));
  }

  /**
   * Counts the records of one backup, with tombstones and without hints. Throws like {@link
   * #forEach}.
   *
   * @param manifest a key of {@link #backups}
   */
  public long records(Path manifest) {
    long records = 0;
    for (int partition = 0; partition < partitions(); partition++) {
      RecordCursor cursor =
          RecordCursor.ofRecords(opened.get(manifest).records(), partition, Optional.empty());
      while (cursor.next().isPresent()) records++;
    }
    return records;
  }

  /**
   * Visits each key of a partition once, in the order of type, bucket and key. The records and the
   * hints of all backups are merged as replicas merge them. Tombstones and expired values stay.
   *
   * @throws StoreDamagedException if a record or a hint is damaged
   * @throws StorageFailedException if a backup cannot be read
   */
  public void forEach(int partition, Visitor visitor) {
    forEach(partition, Optional.empty(), visitor);
  }

  /** The same from a key on, which need not exist. */
  void forEach(int partition, Optional<Key> first, Visitor visitor) {
    Queue<Head> heads =
        new PriorityQueue<>(Comparator.comparing(head -> head.item().key(), RecordCursor.ORDER));
    for (UnpackedBackup each : opened.values())
      for (RecordCursor cursor : each.cursors(partition, first)) advance(cursor, heads);
    while (!heads.isEmpty()) {
      Key key = heads.element().item().key();
      List<Head> replicas = new ArrayList<>();
      while (!heads.isEmpty() && heads.element().item().key().equals(key))
        replicas.add(heads.remove());
      if (!visitor.visit(key, merged(replicas))) return;
      for (Head each : replicas) advance(each.cursor(), heads);
    }
  }

  private static Siblings merged(List<Head> replicas) {
    Siblings siblings = Siblings.NONE;
    ReplicationPolicy policy = ReplicationPolicy.NONE;
    for (Head each : replicas) {
      LocalRecord record = each.item().record();
      siblings = siblings.merge(record.siblings());
      policy = policy.merge(record.policy());
    }
    return policy.reconciliation().resolve(siblings);
  }

  private static void advance(RecordCursor cursor, Queue<Head> heads) {
    cursor.next().ifPresent(item -> heads.add(new Head(item, cursor)));
  }

  /** Closes the databases, and deletes the temporary folder. */
  @Override
  public void close() {
    try {
      opened.values().forEach(UnpackedBackup::close);
    } finally {
      work.close();
    }
  }
}
