package io.gramme.http.exchange;

import io.gramme.core.model.Blob;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects bytes as the pieces of a {@link Body}. Not thread-safe. */
public final class BodyWriter extends OutputStream {

  private static final int PIECE_BYTES = 32 << 10;
  private static final int FIRST_BYTES = 512;

  private final List<Blob> complete = new ArrayList<>();
  private byte[] piece = new byte[FIRST_BYTES];
  private int used;
  private long completeBytes;

  @Override
  public void write(int b) {
    if (used == piece.length) makeRoom();
    piece[used++] = (byte) b;
  }

  @Override
  public void write(byte[] bytes, int from, int count) {
    int written = 0;
    while (written < count) {
      if (used == piece.length) makeRoom();
      int some = Math.min(count - written, piece.length - used);
      System.arraycopy(bytes, from + written, piece, used, some);
      used += some;
      written += some;
    }
  }

  private void makeRoom() {
    if (piece.length < PIECE_BYTES) {
      piece = Arrays.copyOf(piece, 2 * piece.length);
      return;
    }
    complete.add(Blob.wrap(piece));
    completeBytes += piece.length;
    piece = new byte[PIECE_BYTES];
    used = 0;
  }

  /** The number of bytes so far. */
  public long size() {
    return completeBytes + used;
  }

  /** All bytes so far. */
  public Body body() {
    List<Blob> pieces = new ArrayList<>(complete);
    pieces.add(Blob.wrap(Arrays.copyOf(piece, used)));
    return Body.of(pieces);
  }
}
