package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import java.nio.ByteBuffer;
import java.util.List;

/** A string, as the pieces that {@code APPEND} has added. */
record Text(Rope<Blob> pieces, int bytes) implements Content {

  static final Text EMPTY = of(Blob.EMPTY);

  static Text of(Blob data) {
    return new Text(Rope.of(List.of(data)), data.size());
  }

  Text followedBy(Blob piece) {
    if (piece.size() == 0) return this;
    return new Text(
        pieces.spliced(pieces.size(), pieces.size(), List.of(piece)), bytes + piece.size());
  }

  @Override
  public ValueType type() {
    return ValueType.STRING;
  }

  @Override
  public Blob data() {
    if (pieces.size() == 1) return pieces.first();
    ByteBuffer all = ByteBuffer.allocate(bytes);
    pieces.forEachRun(run -> run.forEach(piece -> all.put(piece.bytes())));
    return Blob.wrap(all.array());
  }
}
