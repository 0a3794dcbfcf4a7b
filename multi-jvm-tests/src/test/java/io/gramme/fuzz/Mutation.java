package io.gramme.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Creates random HTTP requests by some changes of valid ones.
 *
 * @param random the source of all decisions
 * @param valid the requests to change; at least one
 */
record Mutation(RandomGenerator random, List<byte[]> valid) {

  /** The highest length of a request. Longer ones are cut, to save time. */
  static final int MAX_BYTES = 512 << 10;

  private static final int MAX_CHANGES = 4;
  private static final byte[] END_OF_HEAD = ascii("\r\n\r\n");

  /** Texts with a special meaning for parsers and checks. */
  private static final List<byte[]> TOKENS =
      List.of(
          ascii("\r\n"),
          ascii("\n"),
          ascii("\r"),
          ascii("\r\n "),
          ascii("\0"),
          ascii("%00"),
          ascii("%ff"),
          ascii("%2e%2e"),
          ascii("%"),
          ascii("+"),
          ascii("\\ud800"),
          ascii("\\u0000"),
          ascii("1e999"),
          ascii("-1"),
          ascii("0"),
          ascii("9223372036854775808"),
          ascii("2147483648"),
          ascii("NaN"),
          ascii("null"),
          ascii("{\"a\":"),
          ascii("["),
          ascii("\""),
          ascii("Transfer-Encoding: chunked\r\n"),
          ascii("Content-Length: 5\r\n"),
          ascii("Content-Encoding: gzip\r\n"),
          ascii("Connection: close\r\n"),
          ascii("Upgrade: h2c\r\n"),
          ascii("ffffffffffffffff\r\n"),
          "\uffe5".getBytes(StandardCharsets.UTF_8),
          "\u202e".getBytes(StandardCharsets.UTF_8),
          new byte[] {(byte) 0xe9},
          new byte[] {(byte) 0xf0, (byte) 0x9f},
          new byte[] {(byte) 0xc0, (byte) 0x80});

  /** The next request. */
  byte[] next() {
    byte[] request = valid.get(random.nextInt(valid.size()));
    int changes = random.nextInt(MAX_CHANGES + 1);
    for (int i = 0; i < changes; i++) request = changed(request);
    // Otherwise, most changes of a body would only test a wrong length.
    return random.nextInt(4) == 0 ? request : withRightLength(request);
  }

  private byte[] changed(byte[] request) {
    byte[] changed = new ByteChanges(random, valid, TOKENS).changed(request);
    return changed.length <= MAX_BYTES ? changed : Arrays.copyOf(changed, MAX_BYTES);
  }

  /** Corrects the {@code Content-Length} header, if there is one. */
  private static byte[] withRightLength(byte[] request) {
    String text = new String(request, StandardCharsets.ISO_8859_1);
    int end = text.indexOf(new String(END_OF_HEAD, StandardCharsets.US_ASCII));
    if (end < 0) return request;
    int body = request.length - end - END_OF_HEAD.length;
    String head = text.substring(0, end).replaceFirst("(?i)(content-length: *)\\d+", "$1" + body);
    return (head + text.substring(end)).getBytes(StandardCharsets.ISO_8859_1);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
