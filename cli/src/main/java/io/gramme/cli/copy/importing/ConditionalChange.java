package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.Outcome.Kind;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a run does with one key of a consistent type.
 *
 * @param versions one version with the payload to write; none if the key stays
 * @param revision the revision that the key must still have; 0 for no value
 */
record ConditionalChange(Kind kind, Siblings versions, long revision) {

  /**
   * The delete of a key without a value proposes nothing, so a failed write that one replica has
   * accepted could still win. This value takes a higher ballot, and no client sees it.
   */
  private static final Content EXPIRED = Content.of(Value.text("").expiring(new Expiry.At(1)));

  /**
   * Decides. With {@link ExistingKeys#PROTECT}, the result replaces only a value of this import, or
   * no value.
   *
   * @param source the content in the source, with at most one value
   * @param here the version in the ring
   * @param claimedMillis the ring's clock when the import began to fill the empty bucket
   * @throws RejectedKeyException if a copy can undo a client's write
   * @throws StoppedException if a later run has written the key
   */
  static ConditionalChange of(
      Content source, Siblings here, long claimedMillis, ExistingKeys existing, KeyVersions run) {
    ImportTag tag = new ImportTag(run.writer());
    Optional<Version> current = Ballots.current(here);
    Optional<Value> stored = current.flatMap(ConditionalChange::valueOf);
    OptionalLong author = stored.map(tag::runOf).orElse(OptionalLong.empty());
    if (author.orElse(0) > run.writer().run()) throw KeyChange.overtaken();
    long revision = stored.isPresent() ? Ballots.revisionOf(current.get()) : 0;
    Content wanted = run.asRead(run.of(source, Siblings.NONE, false));
    if (existing.follows()) return following(wanted, stored, revision, existing, run);
    if (wanted.equals(Content.ABSENT)) {
      if (stored.isEmpty()) return unchanged(Kind.ABSENT);
      if (existing == ExistingKeys.KEEP) return unchanged(Kind.PRESENT);
      return author.isPresent()
          ? new ConditionalChange(Kind.DELETED, run.tombstone(Siblings.NONE), revision)
          : unchanged(Kind.KEPT);
    }
    if (ContentDifference.isEqual(wanted, stored.map(Content::of).orElse(Content.ABSENT)))
      return unchanged(Kind.EQUAL);
    if (stored.isPresent() && existing == ExistingKeys.KEEP) return unchanged(Kind.PRESENT);
    boolean protects = existing == ExistingKeys.PROTECT;
    if (protects && stored.isPresent() && author.isEmpty())
      throw new RejectedKeyException(
          "a client has changed the key in this ring, and the bucket keeps only one version");
    if (protects
        && stored.isEmpty()
        && current.filter(it -> it.time().millis() > claimedMillis).isPresent())
      throw new RejectedKeyException(
          "the key was deleted or has expired in this ring since the first import, and a copy can"
              + " undo the delete of a client");
    return new ConditionalChange(Kind.COPIED, tagged(wanted, run), revision);
  }

  private static ConditionalChange following(
      Content wanted,
      Optional<Value> stored,
      long revision,
      ExistingKeys existing,
      KeyVersions run) {
    OptionalLong author =
        stored.map(new ImportTag(run.writer())::runOf).orElse(OptionalLong.empty());
    boolean isAlone = stored.isEmpty() || author.isPresent();
    boolean isAbsent = wanted.equals(Content.ABSENT);
    boolean isEqual =
        ContentDifference.isEqual(wanted, stored.map(Content::of).orElse(Content.ABSENT));
    if (!isEqual && !isAlone) throw KeyChange.writtenByClient();
    Kind kind = Kind.of(isEqual, isAbsent);
    boolean rewrites =
        existing == ExistingKeys.REWRITE && isAlone && author.orElse(0) < run.writer().run();
    if (isEqual && !rewrites) return unchanged(kind);
    if (isAbsent && stored.isPresent())
      return new ConditionalChange(kind, run.tombstone(Siblings.NONE), revision);
    return new ConditionalChange(kind, tagged(isAbsent ? EXPIRED : wanted, run), revision);
  }

  private static Siblings tagged(Content content, KeyVersions run) {
    Value value = new ImportTag(run.writer()).on((Value) content.siblings().get(0).payload());
    return run.of(Content.of(value), Siblings.NONE, false);
  }

  private static Optional<Value> valueOf(Version version) {
    return version.payload() instanceof Value value ? Optional.of(value) : Optional.empty();
  }

  private static ConditionalChange unchanged(Kind kind) {
    return new ConditionalChange(kind, Siblings.NONE, 0);
  }
}
