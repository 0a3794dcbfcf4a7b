package io.gramme.bench.load;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** The bodies of the writes of a scenario, all of one length. Not thread-safe. */
final class Bodies {

  /** The body of a read. */
  static final ByteBuffer NONE = ByteBuffer.allocateDirect(0);

  /** Much larger than a block of a table, so that its values hardly ever overlap. */
  private static final int CHOICES = 4 << 20;

  private final ByteBuffer source;
  private final int length;

  /** The distance between the beginnings of two bodies in the source. */
  private final int stride;

  private final SplittableRandom random = new SplittableRandom();

  private Bodies(byte[] source, int length, int stride) {
    this.stride = stride;
    this.source = ByteBuffer.allocateDirect(source.length).put(source).flip();
    this.length = length;
  }

  /** Random bytes that differ from write to write, so that compression cannot improve results. */
  static Bodies random(int length) {
    byte[] source = new byte[length + CHOICES];
    new SplittableRandom(1).nextBytes(source);
    return new Bodies(source, length, 1);
  }

  /** JSON objects with one field, whose text differs from write to write. */
  static Bodies objects(int length) {
    int letters = length - "{\"v\":\"\"}".length();
    Scenario.require(letters > 0, "value-bytes", length);
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder all = new StringBuilder();
    while (all.length() < CHOICES) {
      all.append("{\"v\":\"");
      for (int i = 0; i < letters; i++) all.append((char) random.nextInt('a', 'z' + 1));
      all.append("\"}");
    }
    return new Bodies(all.toString().getBytes(StandardCharsets.US_ASCII), length, length);
  }

  static Bodies always(byte[] body) {
    return new Bodies(body, body.length, 1);
  }

  int length() {
    return length;
  }

  ByteBuffer next() {
    return source.slice(stride * random.nextInt((source.limit() - length) / stride + 1), length);
  }
}
