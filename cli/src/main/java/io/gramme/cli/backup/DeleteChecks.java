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
import io.gramme.documents.RestoreMark;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupSelection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Compares a restore with the deletes of the ring that receives it. A restore sends old versions:
 * while the tombstone of a key exists, it hides them, and after its reaping they undo the delete.
 * Nothing shows a reaped delete, so the ring must be empty when it is {@linkplain ClosedRing
 * closed}. Not thread-safe.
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

  /** Receives the keys of the backups. */
  @FunctionalInterface
  interface Visitor {
    void visit(Key key, Siblings siblings);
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

  boolean isForced() {
    return isForced;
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
   * Closes the ring, and finds the values that it would hide. A forced restore leaves it open.
   *
   * @throws StoppedException if there are any, or if the ring has keys from anything but an
   *     interrupted run, unless the restore is forced; or if a request fails
   */
  HiddenValues beforeWrites(BucketCatalog backup, Keys keys, ClosedRing closed) {
    if (isForced) {
      warnings.accept("with --force, " + PRICE);
      return findHidden(backup, keys);
    }
    if (closed.isIn(RestoreMark.Stage.SENDING)) {
      keys.forEach((key, siblings) -> {});
      return hidden;
    }
    // A ring in use must not close for a mistaken command.
    requireEmpty(backup, closed);
    closed.close();
    hasType.clear();
    if (findHidden(backup, keys).keys() > 0) refuse(hidden.clause());
    requireEmpty(backup, closed);
    return hidden;
  }

  private HiddenValues findHidden(BucketCatalog backup, Keys keys) {
    compare(
        keys,
        pair -> {
          if (isHidden(backup, pair)) hidden = hidden.with(pair.key());
        });
    return hidden;
  }

  /**
   * Checks a ring that has received these backups before, and has served clients since.
   *
   * @throws StoppedException if it lacks any of their keys
   */
  HiddenValues requireAllKeys(BucketCatalog backup, Keys keys) {
    if (afterWrites(backup, keys).keys() > 0)
      refuse("the ring has received these backups before, and " + hidden.clause());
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
      keys.forEach((key, siblings) -> {
        if (siblings.isEmpty() || siblings.isDeleted()) return;
        if (hasType(key.bucket().type()) && isReadable(key.bucket())) comparison.add(key, siblings);
      });
      comparison.finish();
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
    String reason =
        "the command cannot check whether tombstones of the ring hide values of the %s, and perhaps of others: the user lacks the permission get."
            .formatted(RingProperties.nameOf(Scope.of(bucket)));
    if (!isForced) throw refusal(reason, "Grant it.");
    if (!hasWarnedOfReads) warnings.accept(reason);
    hasWarnedOfReads = true;
    return false;
  }

  private void requireEmpty(BucketCatalog backup, ClosedRing closed) {
    Set<String> types = new TreeSet<>(backup.types());
    for (JsonNode name : get("/types").path("types")) types.add(name.asText());
    for (String type : types)
      if (hasType(type) && ring.hasKeys(Scope.ofType(type)))
        refuse(
            closed.waitsForOtherBackups()
                ? "the ring has keys of an interrupted restore of other backups, and stays closed"
                    + " until you repeat that one"
                : "the ring has keys");
  }

  private void refuse(String reason) {
    if (!isForced) throw refusal(reason + ".", "Restore into a new ring. " + REMEDY);
  }

  private static StoppedException refusal(String reason, String remedy) {
    return new StoppedException(
        NodeResponse.Exit.REFUSED,
        String.join(
            System.lineSeparator(),
            "Nothing was restored: " + reason,
            remedy,
            "--force sends the keys anyway. Then " + PRICE));
  }
}
