package io.gramme.core.codec;

import io.gramme.core.model.Blob;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** The code of names in paths and queries: that of form fields, as Riak and its clients use it. */
public final class PercentCode {

  private static final String UNRESERVED = "-._~";

  private PercentCode() {}

  /**
   * Decodes a text: {@code %XX} is a byte and {@code +} is a space. A percent sign without two hex
   * digits is kept.
   */
  public static Blob decode(String text) {
    if (text.indexOf('%') < 0 && text.indexOf('+') < 0) return Blob.utf8(text);
    ByteArrayOutputStream out = new ByteArrayOutputStream(text.length());
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i);
      int value = c == '%' ? hexByte(text, i + 1) : -1;
      if (value >= 0) {
        out.write(value);
        i += 3;
      } else {
        out.writeBytes((c == '+' ? " " : String.valueOf(c)).getBytes(StandardCharsets.UTF_8));
        i++;
      }
    }
    return Blob.wrap(out.toByteArray());
  }

  private static int hexByte(String text, int at) {
    if (at + 1 >= text.length()) return -1;
    int high = Character.digit(text.charAt(at), 16);
    int low = Character.digit(text.charAt(at + 1), 16);
    return high < 0 || low < 0 ? -1 : high * 16 + low;
  }

  /** Encodes bytes. Letters, digits and {@code - . _ ~} are not escaped. */
  public static String encode(Blob bytes) {
    StringBuilder out = new StringBuilder(bytes.size() + 16);
    for (byte b : bytes.bytes()) {
      int value = b & 0xff;
      if (isPlain(value)) out.append((char) value);
      else if (value == ' ') out.append('+');
      else out.append('%').append(hexDigit(value >> 4)).append(hexDigit(value & 15));
    }
    return out.toString();
  }

  private static boolean isPlain(int c) {
    return c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9'
        || UNRESERVED.indexOf(c) >= 0;
  }

  private static char hexDigit(int value) {
    return Character.toUpperCase(Character.forDigit(value, 16));
  }
}
