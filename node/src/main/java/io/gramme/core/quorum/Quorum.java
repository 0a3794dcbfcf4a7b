package io.gramme.core.quorum;

import java.util.Optional;

/**
 * The number of replicas that a request needs, as the client specifies it: a number, or a word that
 * depends on N.
 *
 * @param kind the word, or {@link Kind#NUMBER}
 * @param number number of replicas for that kind, else 0
 */
public record Quorum(Kind kind, int number) {

  /** The kinds of specification. */
  public enum Kind {
    NUMBER,
    ONE,
    QUORUM,
    ALL,
    DEFAULT
  }

  public static final Quorum ONE = new Quorum(Kind.ONE, 0);
  public static final Quorum QUORUM = new Quorum(Kind.QUORUM, 0);
  public static final Quorum ALL = new Quorum(Kind.ALL, 0);

  /** The bucket's property. */
  public static final Quorum DEFAULT = new Quorum(Kind.DEFAULT, 0);

  public Quorum {
    if (number < 0) throw new IllegalArgumentException("a quorum of " + number);
  }

  public static Quorum of(int number) {
    return new Quorum(Kind.NUMBER, number);
  }

  /** Parses {@code one}, {@code quorum}, {@code all}, {@code default} or a number of at least 0. */
  public static Optional<Quorum> parse(String text) {
    switch (text) {
      case "one":
        return Optional.of(ONE);
      case "quorum":
        return Optional.of(QUORUM);
      case "all":
        return Optional.of(ALL);
      case "default":
        return Optional.of(DEFAULT);
      default:
        return text.matches("[0-9]{1,9}")
            ? Optional.of(of(Integer.parseInt(text)))
            : Optional.empty();
    }
  }

  /** This quorum, or {@code fallback} for {@link #DEFAULT}. */
  public Quorum or(Quorum fallback) {
    return kind == Kind.DEFAULT ? fallback : this;
  }

  /** Whether this is a number above N. No word is. */
  public boolean exceeds(int replicas) {
    return kind == Kind.NUMBER && number > replicas;
  }

  /**
   * The number of replicas that are needed of {@code replicas}. It may exceed {@code replicas}; the
   * caller then rejects the request.
   *
   * @throws IllegalStateException for {@link #DEFAULT}
   */
  public int among(int replicas) {
    return switch (kind) {
      case NUMBER -> number;
      case ONE -> 1;
      case QUORUM -> replicas / 2 + 1;
      case ALL -> replicas;
      case DEFAULT -> throw new IllegalStateException("the bucket must replace a default quorum");
    };
  }
}
