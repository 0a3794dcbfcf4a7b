package io.gramme.redis.command;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.platform.stats.RefusedCommands.Reason;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A pattern of Redis, with {@code *}, {@code ?}, {@code [a-z]}, {@code [^a]} and {@code \}. A match
 * takes linear time: it follows all positions in the pattern at once, one bit each (Baeza-Yates and
 * Gonnet 1992). Thread-safe.
 */
public final class Glob {

  /** The number of elements after the literal prefix, without stars. */
  static final int MAX_ELEMENTS = 255;

  private static final int WORDS = (MAX_ELEMENTS + 1) / Long.SIZE;
  private static final int BYTE_VALUES = 256;

  private final byte[] pattern;
  private final byte[] prefix;

  /** For each byte, the positions that it can lead to. */
  private final long[] entered = new long[BYTE_VALUES * WORDS];

  /** The positions before a star, at which any byte can stay. */
  private final long[] stars = new long[WORDS];

  private int elements;
  private int next;

  private Glob(byte[] pattern) throws CommandException {
    this.pattern = pattern;
    ByteWriter literal = ByteWriter.growing(pattern.length);
    while (next < pattern.length && "*?[".indexOf(pattern[next]) < 0) literal.writeByte(literal());
    this.prefix = literal.toByteArray();
    while (next < pattern.length) addElement();
  }

  /** Reads a pattern. */
  public static Glob of(Blob pattern) throws CommandException {
    return new Glob(pattern.bytes());
  }

  private void addElement() throws CommandException {
    if (pattern[next] == '*') {
      next++;
      stars[elements / Long.SIZE] |= 1L << elements;
      return;
    }
    if (++elements > MAX_ELEMENTS)
      throw CommandException.refused(
          Reason.LIMIT,
          "a pattern has at most " + MAX_ELEMENTS + " characters from its first wildcard on");
    BitSet accepted = new BitSet(BYTE_VALUES);
    if (skip('?')) accepted.set(0, BYTE_VALUES);
    else if (skip('[')) addClass(accepted);
    else accepted.set(literal());
    accepted.stream()
        .forEach(each -> entered[each * WORDS + elements / Long.SIZE] |= 1L << elements);
  }

  /** As in Redis, a class without its bracket ends with the pattern. */
  private void addClass(BitSet accepted) {
    boolean isNegated = skip('^');
    while (next < pattern.length && !skip(']')) {
      if (pattern[next] != '\\' && next + 2 < pattern.length && pattern[next + 1] == '-') {
        int from = Byte.toUnsignedInt(pattern[next]);
        int to = Byte.toUnsignedInt(pattern[next + 2]);
        accepted.set(Math.min(from, to), Math.max(from, to) + 1);
        next += 3;
      } else {
        accepted.set(literal());
      }
    }
    if (isNegated) accepted.flip(0, BYTE_VALUES);
  }

  private boolean skip(char expected) {
    boolean isNext = next < pattern.length && pattern[next] == expected;
    if (isNext) next++;
    return isNext;
  }

  private int literal() {
    if (next + 1 < pattern.length) skip('\\');
    return Byte.toUnsignedInt(pattern[next++]);
  }

  /** The bytes with which every match begins. */
  public Blob prefix() {
    return Blob.wrap(prefix);
  }

  public boolean matches(Blob name) {
    byte[] bytes = name.bytes();
    if (bytes.length < prefix.length
        || !Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length)) return false;
    int last = elements / Long.SIZE;
    long[] positions = new long[last + 1];
    positions[0] = 1;
    for (int i = prefix.length; i < bytes.length; i++) {
      int row = Byte.toUnsignedInt(bytes[i]) * WORDS;
      long carry = 0;
      for (int word = 0; word <= last; word++) {
        long before = positions[word];
        positions[word] = ((before << 1 | carry) & entered[row + word]) | (before & stars[word]);
        carry = before >>> (Long.SIZE - 1);
      }
    }
    return (positions[last] & (1L << elements)) != 0;
  }
}
