package io.gramme.client;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The text of any bytes in a URL: a space becomes {@code +}; letters, digits and {@code - . _ ~}
 * stay; other bytes become {@code %XX}.
 */
final class FormEncoding {

  private static final String PLAIN_MARKS = "-._~";
  private static final String HEX = "0123456789ABCDEF";

  private FormEncoding() {}

  /** Encodes {@code .} and {@code ..} too, because HTTP libraries treat them as directories. */
  static String encode(byte[] bytes) {
    boolean isDots =
        (bytes.length == 1 || bytes.length == 2)
            && bytes[0] == '.'
            && bytes[bytes.length - 1] == '.';
    int plain = 0;
    while (plain < bytes.length && isPlain(bytes[plain] & 0xFF)) plain++;
    if (plain == bytes.length && !isDots) return new String(bytes, StandardCharsets.ISO_8859_1);
    StringBuilder out = new StringBuilder(bytes.length + 16);
    for (byte each : bytes) {
      int value = each & 0xFF;
      if (isPlain(value) && !isDots) out.append((char) value);
      else if (value == ' ') out.append('+');
      else out.append('%').append(HEX.charAt(value >> 4)).append(HEX.charAt(value & 15));
    }
    return out.toString();
  }

  /**
   * Decodes the result of {@link #encode}.
   *
   * @throws IllegalArgumentException if two hexadecimal digits do not follow a percent sign
   */
  static byte[] decode(String encoded) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(encoded.length());
    int i = 0;
    while (i < encoded.length()) {
      char c = encoded.charAt(i++);
      if (c == '%') {
        if (i + 2 > encoded.length())
          throw new IllegalArgumentException("truncated name: " + encoded);
        out.write(HexFormat.fromHexDigits(encoded, i, i + 2));
        i += 2;
      } else {
        out.writeBytes((c == '+' ? " " : String.valueOf(c)).getBytes(StandardCharsets.UTF_8));
      }
    }
    return out.toByteArray();
  }

  private static boolean isPlain(int c) {
    return c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9'
        || PLAIN_MARKS.indexOf(c) >= 0;
  }
}
