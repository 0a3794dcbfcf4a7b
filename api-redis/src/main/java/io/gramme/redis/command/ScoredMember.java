package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Reply;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/** A member of a sorted set. Members ascend by their scores, and then by their bytes. */
record ScoredMember(Blob name, double score) {
  /** The time of a conversion grows faster than the length. */
  private static final int MAX_SCORE_BYTES = 400;

  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");
  private static final Pattern ZERO = Pattern.compile("(?i)[+-]?([0.]+(e.*)?|0x[0.]+(p.*)?)");

  /** Version 0.5.0 has stored -0, which the sum makes 0. */
  static ScoredMember of(Entry entry) {
    return new ScoredMember(entry.name(), entry.score() + 0.0);
  }

  boolean follows(ScoredMember other) {
    return score > other.score || (score == other.score && name.compareTo(other.name) > 0);
  }

  /** The score of a member. It must neither overflow nor underflow, and -0 becomes 0. */
  static double parseScore(String text) throws CommandException {
    double score = text.equals(text.stripLeading()) ? parse(text) : Double.NaN;
    boolean isInRange =
        Double.isInfinite(score)
            ? INFINITY.matcher(text).matches()
            : score != 0 || ZERO.matcher(text).matches();
    if (Double.isNaN(score) || !isInRange) throw CommandException.of("value is not a valid float");
    return score + 0.0;
  }

  /** The end of a range. Unlike a score, it may be empty, begin with spaces, or have any size. */
  static double parseBound(String text) throws CommandException {
    double bound = text.isEmpty() ? 0 : parse(text.stripLeading());
    if (Double.isNaN(bound)) throw CommandException.of("min or max is not a float");
    return bound;
  }

  private static double parse(String text) {
    if (INFINITY.matcher(text).matches())
      return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    boolean isPlain = text.length() <= MAX_SCORE_BYTES && text.equals(text.stripTrailing());
    return isPlain ? Numerals.parse(text).orElse(Double.NaN) : Double.NaN;
  }

  static Blob encode(double score) {
    return Blob.wrap(ByteBuffer.allocate(Double.BYTES).putDouble(score).array());
  }

  /** Version 0.5.0 has stored -0. */
  static Reply reply(double score) {
    return new Reply.Real(Blob.utf8(Numerals.format(score + 0.0, Numerals.COMMAND_DIGITS)));
  }
}
