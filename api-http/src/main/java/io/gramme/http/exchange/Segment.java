package io.gramme.http.exchange;

import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;

/**
 * One decoded part of a path or a query. {@code .} and {@code ..} have no special meaning.
 *
 * @param bytes any bytes, not necessarily UTF-8
 */
public record Segment(Blob bytes) {

  /** Decodes a part as {@link PercentCode} does. */
  public static Segment decode(String raw) {
    return new Segment(PercentCode.decode(raw));
  }

  /** The encoded form. */
  public String encoded() {
    return PercentCode.encode(bytes);
  }

  /** The bytes as UTF-8. Only for names that the server defines: keys can contain any bytes. */
  public String text() {
    return bytes.text();
  }

  public boolean isEmpty() {
    return bytes.size() == 0;
  }
}
