package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import java.util.List;

/**
 * The payload of one dot of a HyperLogLog. No delete can take elements out of a sketch, so recent
 * additions keep their own dots. Older ones are folded into one sketch, which is void as soon as a
 * delete has read any of them.
 *
 * @param time time of the addition
 * @param added sketch of the addition; empty before format 6, when each write folded all
 * @param folded sketch of the earlier additions that the write has replaced; empty for none
 * @param firsts for each writer id, the first addition in that sketch; empty if they are unknown
 */
public record SketchPart(HybridTime time, Blob added, Blob folded, List<Dot> firsts) {

  /** The earlier form is only a sketch, which begins with its precision. */
  private static final int OF_FORMAT_6 = 0;

  public SketchPart {
    firsts = List.copyOf(firsts);
  }

  /** Reads the payload of a dot. An import replaces what it has read, and folds nothing. */
  public static SketchPart of(Dot dot, Blob payload) {
    if (!isOfFormat6(payload))
      return dot.isImported()
          ? new SketchPart(HybridTime.ZERO, payload, Blob.EMPTY, List.of())
          : new SketchPart(HybridTime.ZERO, Blob.EMPTY, payload, List.of());
    ByteReader in = ByteReader.of(payload.bytes());
    in.readByte();
    return new SketchPart(
        new HybridTime(in.readLong()),
        in.readBlob(),
        in.readBlob(),
        in.readList(it -> new Dot(it.readLong(), it.readVarLong())));
  }

  public static boolean isOfFormat6(Blob payload) {
    return payload.size() > 0 && payload.bytes()[0] == OF_FORMAT_6;
  }

  public Blob payload() {
    ByteWriter out = ByteWriter.growing(32 + added.size() + folded.size());
    out.writeByte(OF_FORMAT_6).writeLong(time.packed()).writeBlob(added).writeBlob(folded);
    out.writeVarLong(firsts.size());
    for (Dot first : firsts) out.writeLong(first.writerId()).writeVarLong(first.counter());
    return Blob.wrap(out.toByteArray());
  }

  public boolean hasFolded() {
    return folded.size() > 0;
  }

  /** Whether the part has a folded sketch that may contain one of these writes. */
  public boolean hasFoldedAnyOf(VersionVector writes) {
    return hasFolded()
        && !writes.isEmpty()
        && (firsts.isEmpty() || firsts.stream().anyMatch(writes::covers));
  }
}
