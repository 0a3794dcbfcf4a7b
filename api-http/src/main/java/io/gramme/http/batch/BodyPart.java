package io.gramme.http.batch;

import com.fasterxml.jackson.core.JsonLocation;
import io.gramme.core.model.Blob;
import java.util.Arrays;

/**
 * The bytes behind a parser, which counts only characters. They are valid UTF-8. Not thread-safe.
 */
final class BodyPart {
  private final byte[] body;
  private int position;
  private long characters;

  /**
   * @param start the position at which the parser has begun
   */
  BodyPart(byte[] body, int start) {
    this.body = body;
    this.position = start;
  }

  /** The position in the body of a location that is not before the one of the last call. */
  int advanceTo(JsonLocation location) {
    long wanted = location.getCharOffset();
    while (characters < wanted) {
      int first = Byte.toUnsignedInt(body[position]);
      position += first < 0x80 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
      characters += first < 0xF0 ? 1 : 2;
    }
    return position;
  }

  /** A lower bound of the bytes of the string that begins at a position. It decodes nothing. */
  int leastBytesOfString(int quote) {
    int count = 0;
    for (int at = quote + 1; at + 1 < body.length && body[at] != '"'; count++)
      at += body[at] != '\\' ? 1 : body[at + 1] == 'u' ? 6 : 2;
    return count;
  }

  Blob copy(int from, int to) {
    return Blob.wrap(Arrays.copyOfRange(body, from, to));
  }
}
