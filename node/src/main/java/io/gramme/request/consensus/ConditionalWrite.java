package io.gramme.request.consensus;

import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * A write or a delete in an ordinary bucket that replaces all versions of its key if all checks
 * hold.
 *
 * @param checks in the order in which a failure names them
 * @param payload a value or a tombstone
 * @param isRenewal whether the payload is the checked value, with the same or a later expiry
 */
public record ConditionalWrite(List<Check> checks, Payload payload, boolean isRenewal) {

  public ConditionalWrite {
    checks = List.copyOf(checks);
  }

  public ConditionalWrite(List<Check> checks, Payload payload) {
    this(checks, payload, false);
  }

  /** The write that replaces a version by its renewed value. */
  public static ConditionalWrite renewal(Version read, Value renewed) {
    return new ConditionalWrite(
        List.of(new Check.TagIn(List.of(Tag.of(read.dot())))), renewed, true);
  }

  /** The refusal for the first check that does not hold. */
  public Optional<Refusal> failure(ReadOutcome read) {
    for (int i = 0; i < checks.size(); i++)
      if (!checks.get(i).holds(read)) return Optional.of(new Refusal.CheckFailed(i));
    return Optional.empty();
  }

  /** Whether the checks cannot hold again once the write has taken effect. */
  boolean namesVersions() {
    return checks.stream().anyMatch(Check::namesVersions);
  }

  ConditionalWrite with(Payload other) {
    return new ConditionalWrite(checks, other, isRenewal);
  }
}
