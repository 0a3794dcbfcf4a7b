package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.KeyText;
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
import io.gramme.core.model.PrintableText;
import io.gramme.core.ring.RingId;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupSelection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Compares a restore with the deletes of the ring that receives it. A restore sends old versions:
 * while the tombstone of a key exists, it hides them, and after its reaping they undo the delete.
 * Nothing shows a reaped delete, so the ring must have nothing but an {@link EarlierRun}. Not
 * thread-safe.
 */
final class DeleteChecks {

  static final String REMEDY =
      "To bring a bucket back, run %1$s export BUCKET --from-backup PATH -o FILE, and then %1$s import FILE --add-missing."
          .formatted(Program.NAME);

  private static final String PRICE =
      "keys that were deleted in this ring can return, and the backups can replace its values, also"
          + " those of conditional and consistent writes.";

  /** This many buckets stay in memory. The others cost more requests. */
  private static final int MAX_KNOWN_BUCKETS = 10_000;

  /** One pass over the keys of the backups. */
  @FunctionalInterface
  interface Keys {
    void forEach(Visitor action);
  }

  /** Receives the keys of the backups, in the order of their partitions. */
  @FunctionalInterface
  interface Visitor {
    void visit(int partition, Key key, Siblings siblings);
  }

  private final RingProperties ring;
  private final RingRecords records;
  private final boolean isForced;
  private final Consumer<String> warnings;
  private final Map<String, Boolean> hasType = new HashMap<>();
  private final Map<Bucket, Boolean> isReadable = new HashMap<>();
  private boolean hasWarnedOfReads;
  private HiddenValues hidden = HiddenValues.NONE;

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
      refuse(
          "this is the ring of the backups%s. Its tombstones would hide values, and keys that were deleted on purpose would return"
              .formatted(
                  hasDirectory
                      ? ", where " + backup.origin().node() + " still has its data directory"
                      : ""));
    }
  }

  private boolean isIdOfRing(RingId id) {
    return get("/internal/self").path("ring_id").asText().equals(id.hex());
  }

  private JsonNode get(String path) {
    try {
      return ring.session().get(path).tree();
    } catch (NodeUnreachableException e) {
      throw new StoppedException(NodeResponse.Exit.UNREACHABLE, e.getMessage());
    }
  }

  /**
   * Finds the values that the ring would hide.
   *
   * @throws StoppedException if there are any, or if the ring has keys from anything but an earlier
   *     run, unless the restore is forced; or if a read fails
   */
  HiddenValues beforeWrites(BucketCatalog backup, Keys keys) {
    if (isForced) warnings.accept("with --force, " + PRICE);
    EarlierRun earlier = new EarlierRun();
    compare(
        keys,
        pair -> {
          Bucket bucket = pair.key().bucket();
          if (isHidden(backup, pair)) hidden = hidden.with(pair.key());
          earlier.add(pair, ruleOf(backup, bucket), backup.isConsistent(bucket.type()));
        });
    if (isForced) return hidden;
    if (hidden.keys() > 0) refuse(hidden.clause());
    earlier.changed().ifPresent(key -> refuse("the ring has changed or deleted " + nameOf(key)));
    earlier
        .missing()
        .filter(key -> mayHaveReaped())
        .ifPresent(key -> refuse("the ring has keys, and may have deleted " + nameOf(key)));
    requireAtMost(earlier.copies(), backup);
    return hidden;
  }

  /**
   * Finds the values that are still hidden. A tombstone can have been reaped after it has removed
   * one.
   */
  HiddenValues afterWrites(BucketCatalog backup, Keys keys) {
    hidden = HiddenValues.NONE;
    compare(
        keys,
        pair -> {
          boolean isRemoved = pair.inRing().isEmpty() && !pair.restored().isDeleted();
          if (isRemoved || isHidden(backup, pair)) hidden = hidden.with(pair.key());
        });
    return hidden;
  }

  private static boolean isHidden(BucketCatalog backup, RecordComparison.Pair pair) {
    Siblings restored = pair.restored();
    return !restored.isDeleted()
        && HiddenValues.hides(pair.inRing(), restored, ruleOf(backup, pair.key().bucket()));
  }

  /** The bucket receives the properties of the backups. */
  private static Reconciliation ruleOf(BucketCatalog backup, Bucket bucket) {
    return backup
        .of(bucket)
        .map(BucketProperties::reconciliation)
        .orElse(Reconciliation.LAST_WRITE_WINS);
  }

  private void compare(Keys keys, Consumer<RecordComparison.Pair> action) {
    try (RecordComparison comparison = new RecordComparison(records, action)) {
      keys.forEach(
          (partition, key, siblings) -> {
            if (siblings.isEmpty() || siblings.isDeleted()) return;
            if (hasType(key.bucket().type()) && isReadable(key.bucket()))
              comparison.add(partition, key, siblings);
          });
      comparison.finish();
    }
  }

  /** Every member stores a reap mark before the first reaping. */
  private boolean mayHaveReaped() {
    return get("/internal/self").path("reap_mark_agreed").asLong(1) > 0;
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

  /** Requires that the ring has no keys beside the copies of an earlier run. */
  private void requireAtMost(long copies, BucketCatalog backup) {
    Set<String> types = new TreeSet<>(backup.types());
    for (JsonNode name : get("/types").path("types")) types.add(name.asText());
    AtomicLong keys = new AtomicLong();
    BiConsumer<Key, Content> count =
        (key, content) -> {
          if (keys.incrementAndGet() > copies) refuse("the ring has other keys than the backups");
        };
    for (String type : types) {
      if (!hasType(type) || !ring.hasKeys(Scope.ofType(type))) continue;
      if (copies == 0 || hasWarnedOfReads) refuse("the ring has keys");
      records.forEachBucket(type, bucket -> records.forEach(bucket, Optional.empty(), count));
    }
  }

  private static String nameOf(Key key) {
    return PrintableText.of(new KeyText(key).arguments());
  }

  private void refuse(String reason) {
    if (isForced) return;
    throw new StoppedException(
        NodeResponse.Exit.REFUSED,
        String.join(
            System.lineSeparator(),
            "Nothing was restored: " + reason + ".",
            "Restore into a new ring. " + REMEDY,
            "--force sends the keys anyway. Then " + PRICE));
  }
}
