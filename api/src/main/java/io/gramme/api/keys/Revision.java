package io.gramme.api.keys;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.request.consensus.Condition;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The number of one write in a consistent type, in the forms that clients send and receive.
 *
 * @param number positive; it grows with each write of a key
 */
public record Revision(long number) {

  private static final Pattern DECIMAL = Pattern.compile("[1-9][0-9]{0,18}");

  /** The revision of the only version of a key. */
  public static Revision of(Siblings siblings) {
    return new Revision(Ballots.revisionOf(siblings));
  }

  /** The revision with this {@link #tag}; empty if there is none. */
  public static Optional<Revision> parse(String tag) {
    if (!DECIMAL.matcher(tag).matches()) return Optional.empty();
    long number = Long.parseUnsignedLong(tag);
    return number > 0 ? Optional.of(new Revision(number)) : Optional.empty();
  }

  /**
   * What a write with a context requires: the revision that was read, or no value after a read that
   * found none. The context of an ordinary bucket matches nothing.
   */
  public static Condition requiredBy(Context context) {
    return Condition.of(context, Condition.HAS_NO_VALUE);
  }

  /** The entity tag of the value. */
  public Tag tag() {
    return new Tag(Long.toString(number));
  }
}
