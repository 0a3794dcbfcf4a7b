package io.gramme.core.datatypes;

import com.google.common.hash.Hashing;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An estimate of the number of distinct elements, with the estimator of Ertl 2017 ("New cardinality
 * estimation algorithms for HyperLogLog sketches").
 *
 * @param registers one byte per register; their number is a power of two
 */
public record HyperLogLog(Blob registers) {

  public static final int MIN_PRECISION = 4;
  public static final int MAX_PRECISION = 16;

  /** The union with any sketch is that sketch. */
  static final HyperLogLog EMPTY = new HyperLogLog(Blob.wrap(new byte[1 << MAX_PRECISION]));

  private static final int MIN_REGISTER_BYTES = 2;

  /** The sketch of some elements. */
  static HyperLogLog of(int precision, Collection<Blob> elements) {
    byte[] registers = new byte[1 << precision];
    for (Blob element : elements) {
      long hash = Hashing.murmur3_128().hashBytes(element.bytes()).asLong();
      int index = (int) (hash >>> Long.SIZE - precision);
      // The guard bit ends the run of zeros after the last bit of the hash.
      int zeros = Long.numberOfLeadingZeros(hash << precision | 1L << precision - 1);
      registers[index] = (byte) Math.max(registers[index], zeros + 1);
    }
    return new HyperLogLog(Blob.wrap(registers));
  }

  /** The binary logarithm of the number of registers. */
  int precision() {
    return Integer.numberOfTrailingZeros(registers.size());
  }

  private static int longestRun(int precision) {
    return Long.SIZE - precision + 1;
  }

  /** The sketch of the elements of both, with the lower precision of the two. */
  HyperLogLog merge(HyperLogLog other) {
    int common = Math.min(precision(), other.precision());
    byte[] union = reducedTo(common).registers.bytes().clone();
    byte[] others = other.reducedTo(common).registers.bytes();
    for (int i = 0; i < union.length; i++) union[i] = (byte) Math.max(union[i], others[i]);
    return new HyperLogLog(Blob.wrap(union));
  }

  /** The sketch that the same elements give with a lower precision. */
  private HyperLogLog reducedTo(int lower) {
    int bits = precision() - lower;
    if (bits == 0) return this;
    byte[] reduced = new byte[1 << lower];
    byte[] runs = registers.bytes();
    for (int index = 0; index < runs.length; index++) {
      if (runs[index] == 0) continue;
      int rest = index & (1 << bits) - 1;
      int longer = rest == 0 ? bits + runs[index] : Integer.numberOfLeadingZeros(rest) - 31 + bits;
      reduced[index >>> bits] = (byte) Math.max(reduced[index >>> bits], longer);
    }
    return new HyperLogLog(Blob.wrap(reduced));
  }

  /** The estimated number of distinct elements. */
  long estimate() {
    int count = registers.size();
    int longest = longestRun(precision());
    int[] registersByRun = new int[longest + 1];
    for (byte run : registers.bytes()) registersByRun[run]++;
    double sum = count * tau(1 - (double) registersByRun[longest] / count);
    for (int run = longest - 1; run > 0; run--) sum = (sum + registersByRun[run]) / 2;
    sum += count * sigma((double) registersByRun[0] / count);
    return Math.round(count / (2 * Math.log(2)) * count / sum);
  }

  private static double sigma(double share) {
    if (share == 1) return Double.POSITIVE_INFINITY;
    double power = share;
    double weight = 1;
    double sum = share;
    for (double before = -1; sum != before; weight *= 2) {
      power *= power;
      before = sum;
      sum += power * weight;
    }
    return sum;
  }

  private static double tau(double share) {
    if (share == 0 || share == 1) return 0;
    double root = share;
    double weight = 1;
    double sum = 1 - share;
    for (double before = -1; sum != before; ) {
      root = Math.sqrt(root);
      before = sum;
      weight /= 2;
      sum -= (1 - root) * (1 - root) * weight;
    }
    return sum / 3;
  }

  /** The precision and all registers that are not 0, by the distance from the one before. */
  Blob encoded() {
    byte[] runs = registers.bytes();
    int used = 0;
    for (byte run : runs) if (run != 0) used++;
    ByteWriter out = ByteWriter.growing(16 + used * MIN_REGISTER_BYTES);
    out.writeByte(precision()).writeVarLong(used);
    int previous = 0;
    for (int index = 0; index < runs.length; index++) {
      if (runs[index] == 0) continue;
      out.writeVarLong(index - previous).writeByte(runs[index]);
      previous = index;
    }
    return Blob.wrap(out.toByteArray());
  }

  /**
   * The union of some results of {@link #encoded}. Most are small, so they share their registers.
   *
   * @throws MalformedBytesException if one is not a sketch
   */
  static HyperLogLog unionOf(List<Blob> encoded) {
    Map<Integer, byte[]> byPrecision = new TreeMap<>();
    for (Blob sketch : encoded) {
      ByteReader in = ByteReader.of(sketch.bytes());
      int precision = in.readByte();
      if (precision < MIN_PRECISION || precision > MAX_PRECISION)
        throw new MalformedBytesException("a sketch with precision " + precision);
      readInto(byPrecision.computeIfAbsent(precision, it -> new byte[1 << it]), precision, in);
    }
    return byPrecision.values().stream()
        .map(runs -> new HyperLogLog(Blob.wrap(runs)))
        .reduce(HyperLogLog::merge)
        .orElse(EMPTY);
  }

  private static void readInto(byte[] runs, int precision, ByteReader in) {
    long index = 0;
    for (int i = in.readCount(MIN_REGISTER_BYTES); i > 0; i--) {
      index += in.readVarLong();
      int run = in.readByte();
      if (index < 0 || index >= runs.length || run > longestRun(precision))
        throw new MalformedBytesException("register " + index + " has the run " + run);
      runs[(int) index] = (byte) Math.max(runs[(int) index], run);
    }
    in.expectEnd();
  }
}
