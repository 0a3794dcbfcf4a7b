package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for the values of a consistent key: each is that of a write that may have taken effect,
 * each has one revision of its own, and revisions grow.
 */
record RevisionRules(Key key, List<ConsistentWrite> writes, List<Sighting> sightings) {

  Stream<Violation> violations() {
    return sightings.stream()
        .flatMap(seen -> Stream.concat(ofOrigin(seen).stream(), ofRevision(seen)));
  }

  private Optional<Violation> ofOrigin(Sighting seen) {
    Optional<ConsistentWrite> origin = writes.stream().filter(seen::isOf).findFirst();
    if (origin.isEmpty() || seen.request().span().precedes(origin.get().span()))
      return violation(Type.NEVER_WRITTEN, "no write explains " + seen);
    if (origin.get().exchange().outcome().mayHaveEffect()) return Optional.empty();
    return violation(Type.REJECTED_BUT_STORED, seen + " shows " + Evidence.of(origin.get()));
  }

  private Stream<Violation> ofRevision(Sighting seen) {
    return sightings.stream().flatMap(other -> ofPair(seen, other).stream());
  }

  private Optional<Violation> ofPair(Sighting first, Sighting second) {
    Version one = first.version();
    Version other = second.version();
    if (one.value().equals(other.value()) != (one.revision() == other.revision()))
      return violation(Type.WRONG_REVISION, first + " contradicts " + second);
    if (second.request() instanceof ConsistentWrite
        && first.request().span().precedes(second.request().span())
        && one.revision() > other.revision())
      return violation(Type.WRONG_REVISION, second + " began after " + first);
    return Optional.empty();
  }

  private Optional<Violation> violation(Type type, String evidence) {
    return Optional.of(new Violation(type, key, evidence));
  }
}
