package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.ring.RingId;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupSelection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Compares a restore with the deletes of the ring that receives it. A restore sends old versions:
 * while the tombstone of a key exists, it hides them, and after its reaping they undo the delete.
 * Not thread-safe.
 */
final class DeleteChecks {

  static final String REMEDY =
      "To bring a bucket back, run %1$s export BUCKET --from-backup PATH -o FILE, and then %1$s import FILE --add-missing."
          .formatted(Program.NAME);

  /** This many buckets stay in memory. The others cost more requests. */
  private static final int MAX_KNOWN_BUCKETS = 10_000;

  /** One pass over the keys of the backups. */
  @FunctionalInterface
  interface Keys {
    void forEach(BiConsumer<Key, Siblings> action);
  }

  private final RingProperties ring;
  private final RingRecords records;
  private final boolean isForced;
  private final Consumer<String> warnings;
  private final Map<String, Boolean> hasType = new HashMap<>();
  private final Map<Bucket, Boolean> isReadable = new HashMap<>();
  private boolean isOwnRing;
  private boolean hasWarnedOfReads;

  DeleteChecks(
      RingProperties ring, RingRecords records, boolean isForced, Consumer<String> warnings) {
    this.ring = ring;
    this.records = records;
    this.isForced = isForced;
    this.warnings = warnings;
  }

  /**
   * Recognizes the ring of the backups by its id. Backups up to 0.5.0 do not name it, and show only
   * their data directories.
   *
   * @throws StoppedException for that ring, unless the restore is forced
   */
  void requireOtherRing(BackupSelection selection, RecordSender sender) {

    for (Path manifest : selection.manifests()) {
      BackupManifest backup = BackupManifest.read(manifest);
      boolean hasDirectory = sender.hasMemberWith(backup.origin().directory());
      if (!hasDirectory
          && backup.history().flatMap(it -> it.ring().id()).filter(this::isIdOfRing).isEmpty())
        continue;
      isOwnRing = true;
      refuse(
          "this is the ring of the backups%s. Its tombstones would hide values, and keys that were deleted on purpose would return"
              .formatted(
                  hasDirectory
                      ? ", where " + backup.origin().node() + " still has its data directory"
                      : ""));
    }
  }

  private boolean isIdOfRing(RingId id) {
    try {
      return ring.session().get("/internal/self").tree().path("ring_id").asText().equals(id.hex());
    } catch (NodeUnreachableException e) {
      throw new StoppedException(NodeResponse.Exit.UNREACHABLE, e.getMessage());
    }
  }

  /**
   * Finds the values that the ring would hide, and warns if deleted keys can return.
   *
   * @throws StoppedException if there are any, unless the restore is forced; or if a read fails
   */
  HiddenValues beforeWrites(BucketCatalog backup, Keys keys) {
    HiddenValues hidden =
        search(keys, (bucket, inRing, restored) -> hides(backup, bucket, inRing, restored));
    if (hidden.keys() > 0) refuse(hidden.clause());
    if (isOwnRing || hidden.keys() > 0 || mayHaveKeys(backup))
      warnings.accept(
          "the ring may already have keys. Those that were deleted in it can return from the backups.");
    return hidden;
  }

  /**
   * Finds the values that are still hidden. A tombstone can have been reaped after it has removed
   * one.
   */
  HiddenValues afterWrites(BucketCatalog backup, Keys keys) {
    return search(
        keys,
        (bucket, inRing, restored) -> inRing.isEmpty() || hides(backup, bucket, inRing, restored));
  }

  /** The bucket receives the properties of the backups. */
  private static boolean hides(
      BucketCatalog backup, Bucket bucket, Siblings inRing, Siblings restored) {
    Reconciliation rule =
        backup
            .of(bucket)
            .map(BucketProperties::reconciliation)
            .orElse(Reconciliation.LAST_WRITE_WINS);
    return HiddenValues.hides(inRing, restored, rule);
  }

  private HiddenValues search(Keys keys, HiddenValueSearch.Rule rule) {
    try (HiddenValueSearch search = new HiddenValueSearch(records, rule)) {
      keys.forEach(
          (key, siblings) -> {
            if (siblings.isEmpty() || siblings.isDeleted()) return;
            if (hasType(key.bucket().type()) && isReadable(key.bucket())) search.add(key, siblings);
          });
      return search.result();
    }
  }

  /** A type that the restore creates has no tombstones. */
  private boolean hasType(String type) {
    return hasType.computeIfAbsent(type, name -> ring.read(Scope.ofType(name)).isPresent());
  }

  private boolean isReadable(Bucket bucket) {
    if (isReadable.size() > MAX_KNOWN_BUCKETS) isReadable.clear();
    return isReadable.computeIfAbsent(bucket, this::tryToRead);
  }

  private boolean tryToRead(Bucket bucket) {
    if (records.mayRead(bucket)) return true;
    if (!hasWarnedOfReads)
      warnings.accept(
          "the command cannot check whether tombstones of the ring hide values of the %s, and perhaps of others: the user lacks the permission get."
              .formatted(RingProperties.nameOf(Scope.of(bucket))));
    hasWarnedOfReads = true;
    return false;
  }

  /** A list that fails does not stop the restore, which may not need its replicas. */
  private boolean mayHaveKeys(BucketCatalog backup) {
    Set<String> types = new TreeSet<>(backup.types());
    try {
      for (JsonNode name : ring.session().get("/types").tree().path("types"))
        types.add(name.asText());
      return types.stream().anyMatch(type -> hasType(type) && ring.hasKeys(Scope.ofType(type)));
    } catch (NodeUnreachableException | StoppedException unknown) {
      return true;
    }
  }

  private void refuse(String reason) {
    if (isForced) return;
    throw new StoppedException(
        NodeResponse.Exit.REFUSED,
        String.join(
            System.lineSeparator(),
            "Nothing was restored: " + reason + ".",
            REMEDY + " --force sends the keys anyway."));
  }
}
