package io.gramme.fuzz;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Changes a range of a request's bytes, without regard to their meaning.
 *
 * @param random the source of all decisions
 * @param others requests whose ends can replace the end; at least one, and none is empty
 * @param tokens bytes with a special meaning for parsers and checks
 */
record ByteChanges(RandomGenerator random, List<byte[]> others, List<byte[]> tokens) {

  private static final int MAX_INSERTED_BYTES = 16;
  private static final int MAX_COPIES = 2_000;
  private static final int MAX_RANGE_BYTES = 64;

  /** The request after one change. */
  byte[] changed(byte[] request) {
    int at = random.nextInt(request.length + 1);
    int length = Math.min(1 + random.nextInt(MAX_RANGE_BYTES), request.length - at);
    return switch (random.nextInt(7)) {
      case 0 -> replaced(request, at, length, randomBytes());
      case 1 -> replaced(request, at, 0, randomBytes());
      case 2 -> replaced(request, at, length, new byte[0]);
      case 3 -> replaced(request, at, 0, copies(request, at, length));
      case 4 -> replaced(request, at, request.length - at, tail(anyOf(others)));
      case 5 -> replaced(request, at, length, anyOf(tokens));
      default -> replaced(request, at, 0, anyOf(tokens));
    };
  }

  private byte[] randomBytes() {
    byte[] bytes = new byte[1 + random.nextInt(MAX_INSERTED_BYTES)];
    random.nextBytes(bytes);
    return bytes;
  }

  private byte[] tail(byte[] other) {
    return Arrays.copyOfRange(other, random.nextInt(other.length), other.length);
  }

  private byte[] copies(byte[] request, int from, int length) {
    int copies = 1 + random.nextInt(random.nextInt(20) == 0 ? MAX_COPIES : 3);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int i = 0; i < copies; i++) out.write(request, from, length);
    return out.toByteArray();
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static byte[] replaced(byte[] request, int at, int length, byte[] by) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(request, 0, at);
    out.writeBytes(by);
    out.write(request, at + length, request.length - at - length);
    return out.toByteArray();
  }
}
