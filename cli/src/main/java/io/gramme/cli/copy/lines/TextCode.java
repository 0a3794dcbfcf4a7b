package io.gramme.cli.copy.lines;

import com.google.common.base.Utf8;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.nio.charset.StandardCharsets;

/** The form of the names, terms and elements in one line: UTF-8, or percent-encoded. */
final class TextCode {

  private final boolean isEncoded;
  private boolean isLossless = true;

  TextCode(boolean isEncoded) {
    this.isEncoded = isEncoded;
  }

  String text(Blob bytes) {
    if (isEncoded) return PercentCode.encode(bytes);
    isLossless &= Utf8.isWellFormed(bytes.bytes());
    return bytes.text();
  }

  /** Whether {@link #text} has kept all bytes so far. */
  boolean isLossless() {
    return isLossless;
  }

  Blob bytes(String text) {
    if (!isEncoded) return JsonObjects.bytesOf(text);
    if (!StandardCharsets.US_ASCII.newEncoder().canEncode(text))
      throw new IllegalArgumentException("'" + new Excerpt(text) + "' is not percent-encoded");
    return PercentCode.decode(text);
  }
}
