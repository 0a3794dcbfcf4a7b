package io.gramme.http.exchange;

import io.gramme.core.model.Blob;
import java.util.List;

/**
 * The bytes of a response, in pieces, so that a long body needs no array of its length.
 *
 * @param pieces the bytes in their order
 * @param size the number of bytes of all pieces
 */
public record Body(List<Blob> pieces, int size) {

  public static final Body EMPTY = new Body(List.of(), 0);

  public Body {
    pieces = List.copyOf(pieces);
  }

  public static Body of(Blob bytes) {
    return bytes.size() == 0 ? EMPTY : new Body(List.of(bytes), bytes.size());
  }

  /** A body of several pieces. */
  public static Body of(List<Blob> pieces) {
    return new Body(pieces, Math.toIntExact(pieces.stream().mapToLong(Blob::size).sum()));
  }

  /** All bytes in one array. Several pieces are copied. */
  public byte[] bytes() {
    if (pieces.size() == 1) return pieces.get(0).bytes();
    byte[] all = new byte[size];
    int at = 0;
    for (Blob piece : pieces) {
      System.arraycopy(piece.bytes(), 0, all, at, piece.size());
      at += piece.size();
    }
    return all;
  }

  /** The bytes as UTF-8. */
  public String text() {
    return Blob.wrap(bytes()).text();
  }
}
