package io.gramme.bench.load;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** The bodies of the writes of a scenario, all of one length. Not thread-safe. */
final class Bodies {

  /** The body of a read. */
  static final ByteBuffer NONE = ByteBuffer.allocateDirect(0);

  /** Much larger than a block of a table, so that its values hardly ever overlap. */
  private static final int CHOICES = 4 << 20;

  private final ByteBuffer source;
  private final int length;
  private final SplittableRandom random = new SplittableRandom();

  private Bodies(byte[] source, int length) {
    this.source = ByteBuffer.allocateDirect(source.length).put(source).flip();
    this.length = length;
  }

  /** Random bytes that differ from write to write, so that compression cannot improve results. */
  static Bodies random(int length) {
    byte[] source = new byte[length + CHOICES];
    new SplittableRandom(1).nextBytes(source);
    return new Bodies(source, length);
  }

  static Bodies always(byte[] body) {
    return new Bodies(body, body.length);
  }

  int length() {
    return length;
  }

  ByteBuffer next() {
    return source.slice(random.nextInt(source.limit() - length + 1), length);
  }
}
