package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.Outcome.Kind;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import java.util.Set;

/**
 * What a run does with one key.
 *
 * @param versions the versions to send; none if the key stays
 */
record KeyChange(Kind kind, Siblings versions) {

  /**
   * What a decision needs to know of its bucket.
   *
   * @param keepsSiblings whether the bucket keeps concurrent versions
   * @param canBeOwnExport whether the source can contain the writes of this ring's clients
   */
  record Situation(boolean keepsSiblings, boolean canBeOwnExport, ExistingKeys existing) {}

  /**
   * Decides. With {@link ExistingKeys#PROTECT}, the result supersedes no version of a client,
   * except the tombstones of a key that the import has never written, as a write without a context
   * does.
   *
   * @param source the content in the source
   * @param here the versions in the ring
   * @throws RejectedKeyException if a copy can undo a client's write, or count a counter twice
   * @throws StoppedException if a later run has written the key
   */
  static KeyChange of(Content source, Siblings here, Situation situation, KeyVersions run) {
    ImportWriter writer = run.writer();
    VersionVector seen = here.seen();
    if (writer.isOvertakenIn(seen)) throw overtaken();
    if (situation.existing().follows()) return following(source, here, situation, run);
    Siblings own = new Siblings(here.versions().stream().filter(writer::hasCreated).toList());
    boolean isAlone = own.size() == here.size() || here.isDeleted() && !writer.isIn(seen);
    Content stored = Content.of(here);
    boolean replacesAll = isAlone || situation.existing() != ExistingKeys.PROTECT;
    boolean stays = situation.existing() == ExistingKeys.KEEP && !stored.equals(Content.ABSENT);
    Siblings versions = run.of(source, replacesAll ? here : own, situation.keepsSiblings());
    Content wanted = run.asRead(versions);

    if (wanted.equals(Content.ABSENT)) {
      if (stored.equals(Content.ABSENT)) return unchanged(Kind.ABSENT);
      if (stays) return unchanged(Kind.PRESENT);
      return isAlone ? new KeyChange(Kind.DELETED, run.tombstone(here)) : unchanged(Kind.KEPT);
    }
    if (ContentDifference.isEqual(wanted, stored)) return unchanged(Kind.EQUAL);
    if (stays) return unchanged(Kind.PRESENT);
    if (replacesAll && !isAlone && canCount(stored))
      throw new RejectedKeyException(
          "another writer has changed this counter or map, and a concurrent increment would add its old count to the copy. Delete the key first");
    if (replacesAll) return new KeyChange(Kind.COPIED, versions);
    if (ContentDifference.isEqual(wanted, Content.of(own))) return unchanged(Kind.EQUAL);
    if (!situation.keepsSiblings())
      throw new RejectedKeyException(
          "a client has changed the key in this ring, and the bucket keeps only one version");
    if (situation.canBeOwnExport() && canCount(wanted))
      throw new RejectedKeyException(
          "a client has changed the key in this ring. If the file has its increments, a copy counts them twice");
    if (wanted.dataType().isPresent()) checkState(wanted, stored, seen, writer);
    return new KeyChange(Kind.CONCURRENT, versions);
  }

  private static KeyChange following(
      Content source, Siblings here, Situation situation, KeyVersions run) {
    boolean isAlone =
        here.isDeleted()
            || here.values().allMatch(it -> run.writer().hasCreated(it) || isRemoval(it));
    Siblings versions = run.of(source, here, situation.keepsSiblings());
    Content wanted = run.asRead(versions);
    boolean isAbsent = wanted.equals(Content.ABSENT);
    boolean isEqual = ContentDifference.isEqual(wanted, Content.of(here));
    if (!isEqual && !isAlone) throw writtenByClient();
    Kind kind = Kind.of(isEqual, isAbsent);
    if (isEqual && !(isAlone && situation.existing() == ExistingKeys.REWRITE))
      return unchanged(kind);
    return new KeyChange(kind, isAbsent ? run.tombstone(here) : versions);
  }

  /** Whether a version is the delete of a convergent data type. */
  private static boolean isRemoval(Version version) {
    return version.payload() instanceof DataTypeState state && !state.exists();
  }

  static RejectedKeyException writtenByClient() {
    return new RejectedKeyException("a client has written the key at the target");
  }

  /** The end of a run that finds the write of a later one. */
  static StoppedException overtaken() {
    return new StoppedException(
        Exit.REFUSED,
        "A later run has written keys with a copy of the state directory. Use only one of them.");
  }

  private static boolean canCount(Content content) {
    return content.dataType().filter(Set.of(DataType.COUNTER, DataType.MAP)::contains).isPresent();
  }

  private static void checkState(
      Content wanted, Content stored, VersionVector seen, ImportWriter writer) {
    if (!writer.isIn(seen) && writer.hasOtherImportIn(seen))
      throw new RejectedKeyException(
          "an import with another state directory has written the key, so a copy can count twice");
    if (writer.isIn(seen) && ContentDifference.hasMore(wanted, stored))
      throw new RejectedKeyException(
          "a client has changed the key in this ring, and a copy can restore what it has removed");
  }

  private static KeyChange unchanged(Kind kind) {
    return new KeyChange(kind, Siblings.NONE);
  }
}
