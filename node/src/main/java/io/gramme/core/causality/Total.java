package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import java.math.BigInteger;

/**
 * The sum of the increments of one writer id to a counter, from the begin of a run up to a dot. A
 * run ends when its writer sees that its total is removed.
 *
 * @param dot the last increment
 * @param run counter of the first increment's dot. Before format 6, no total shows whether it
 *     continues an earlier one, so each begins a run
 */
public record Total(Dot dot, long run, BigInteger amount) {

  /** Reads the payload of a dot. */
  public static Total of(Dot dot, Blob payload) {
    if (!namesRun(payload)) return new Total(dot, dot.counter(), new BigInteger(payload.bytes()));
    ByteReader in = ByteReader.of(payload.bytes());
    in.readByte();
    in.readByte();
    return new Total(dot, in.readVarLong(), new BigInteger(in.readBlob().bytes()));
  }

  /** No amount begins with two zeros, so they mark the form of format 6. */
  public static boolean namesRun(Blob payload) {
    return payload.size() > 2 && payload.bytes()[0] == 0 && payload.bytes()[1] == 0;
  }

  public Blob payload() {
    Blob bytes = Blob.wrap(amount.toByteArray());
    if (run == dot.counter()) return bytes;
    ByteWriter out = ByteWriter.growing(16 + bytes.size()).writeByte(0).writeByte(0);
    return Blob.wrap(out.writeVarLong(run).writeBlob(bytes).toByteArray());
  }

  /** The sum of the increments after an earlier total of the same run. */
  BigInteger since(Total floor) {
    return dot.counter() > floor.dot.counter() ? amount.subtract(floor.amount) : BigInteger.ZERO;
  }
}
