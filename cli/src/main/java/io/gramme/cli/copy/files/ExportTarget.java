package io.gramme.cli.copy.files;

import io.gramme.cli.session.StoppedException;
import io.gramme.core.model.Key;
import java.util.Optional;

/** The receiver of an export. Each method throws {@link StoppedException} if a write fails. */
interface ExportTarget extends AutoCloseable {

  /**
   * The end of the written lines.
   *
   * @param keys the number of written keys up to there
   * @param leftOut the number of keys up to there that the format cannot hold
   */
  record Position(Key lastKey, long keys, long leftOut) {}

  /** The position that an earlier run has reached; empty for a new export. */
  Optional<Position> start();

  /** Appends whole lines, the last of which is that of the position. */
  void write(byte[] lines, Position position);

  /** Appends the last lines. */
  void finish(byte[] lines);

  /** The sentence for an export that ends too early. */
  String advice();

  @Override
  void close();
}
