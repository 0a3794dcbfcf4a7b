package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Reply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** A member of a sorted set. Members ascend by their scores, and then by their bytes. */
record ScoredMember(Blob name, double score) {
  /** The time of a conversion grows faster than the length. */
  private static final int MAX_SCORE_BYTES = 400;

  private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");

  /** All members of a key, in ascending order. */
  static List<ScoredMember> allOf(KeyState key) throws CommandException {
    List<ScoredMember> all = new ArrayList<>();
    key.entries(ValueType.ZSET)
        .forEach((name, score) -> all.add(new ScoredMember(name, decode(score))));
    // The sort is stable, and the sum makes -0 equal to 0.
    all.sort(Comparator.comparingDouble(it -> it.score() + 0.0));
    return all;
  }

  /** The score in an argument, or an error with this sentence. */
  static double parse(String text, String problem) throws CommandException {
    if (INFINITY.matcher(text).matches())
      return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    boolean isPlain = text.length() <= MAX_SCORE_BYTES && text.equals(text.strip());
    double score = isPlain ? Numerals.parse(text).orElse(Double.NaN) : Double.NaN;
    if (!Double.isFinite(score)) throw CommandException.of(problem);
    return score;
  }

  static Blob encode(double score) {
    return Blob.wrap(ByteBuffer.allocate(Double.BYTES).putDouble(score).array());
  }

  static double decode(Blob bytes) {
    return ByteBuffer.wrap(bytes.bytes()).getDouble();
  }

  static Reply reply(double score) {
    return new Reply.Real(Blob.utf8(Numerals.format(score, Numerals.COMMAND_DIGITS)));
  }
}
