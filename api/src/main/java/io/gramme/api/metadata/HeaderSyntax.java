package io.gramme.api.metadata;

import io.gramme.core.codec.HeaderText;
import io.gramme.core.model.Blob;

/** The bytes that a header can contain (RFC 9110, section 5), and their stored text. */
public final class HeaderSyntax {

  private static final String TOKEN_SIGNS = "!#$%&'*+-.^_`|~";

  private HeaderSyntax() {}

  /** Whether the bytes are valid as the name of a header. */
  public static boolean isToken(Blob bytes) {
    for (byte b : bytes.bytes()) {
      boolean isLetterOrDigit = b > 0 && Character.isLetterOrDigit(b);
      if (!isLetterOrDigit && TOKEN_SIGNS.indexOf(b) < 0) return false;
    }
    return bytes.size() > 0;
  }

  /** Whether the bytes are valid as the value of a header. */
  public static boolean isValue(Blob bytes) {
    for (byte b : bytes.bytes()) if (b >= 0 && b < ' ' && b != '\t' || b == 0x7f) return false;
    return true;
  }

  /** Whether the bytes are a value that is not empty, and that no parser trims. */
  public static boolean isTrimmedValue(Blob value) {
    byte[] bytes = value.bytes();
    return bytes.length > 0
        && !isBlank(bytes[0])
        && !isBlank(bytes[bytes.length - 1])
        && isValue(value);
  }

  private static boolean isBlank(byte b) {
    return b == ' ' || b == '\t';
  }

  static String text(Blob bytes) {
    return HeaderText.decode(bytes.bytes(), 0, bytes.size());
  }

  static Blob bytes(String text) {
    return Blob.wrap(HeaderText.encode(text));
  }
}
