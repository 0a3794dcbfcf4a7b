package io.gramme.cluster.access;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.VersionVector;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The random id that a client gives to all copies of one change of a user or grant. The changed
 * entry stores it in its version vector, so every node that has the entry recognizes a later copy.
 *
 * @param bits 0 if the client has sent no id
 */
public record ChangeId(long bits) {

  /** A change without an id, which takes effect each time. */
  public static final ChangeId NONE = new ChangeId(0);

  /** The field of a request that contains the id. */
  public static final String FIELD = "change_id";

  /** A counter that no writer reaches. */
  private static final long COUNTER = Integer.MAX_VALUE;

  public static ChangeId create(RandomGenerator random) {
    return new ChangeId(random.nextLong() | 1);
  }

  /** Parses the result of {@link #toString}; empty for any other text, and for {@link #NONE}. */
  public static Optional<ChangeId> parse(String text) {
    return Optional.of(text)
        .filter(it -> it.matches("[0-9a-fA-F]{16}"))
        .map(it -> new ChangeId(HexFormat.fromHexDigitsToLong(it)))
        .filter(id -> !id.equals(NONE));
  }

  /** The dot that stands for the change in a vector. No version has it. */
  Optional<Dot> dot() {
    return equals(NONE) ? Optional.empty() : Optional.of(new Dot(bits, COUNTER));
  }

  /** Whether an entry of a vector stands for a change, and not for a writer. */
  static boolean isId(VersionVector.Entry entry) {
    return entry.counter() == COUNTER;
  }

  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(bits);
  }
}
