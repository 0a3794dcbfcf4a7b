package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.List;

/**
 * What a version follows that was written because of a read, see {@link Proposals}.
 *
 * @param rank directly above the versions that were read, and below every later plain write
 * @param heads the latest plain writes in its past
 * @param request the {@linkplain WriteIdentity#fingerprint fingerprint} of its request
 * @param attempts the counters of the earlier proposals of that request
 */
public record Lineage(Rank rank, VersionVector heads, long request, List<Long> attempts) {

  /** The lineage of a plain write. */
  public static final Lineage NONE =
      new Lineage(new Rank(HybridTime.ZERO, 0), VersionVector.EMPTY, 0, List.of());

  private static final int MAX_BYTES_BESIDE_LISTS = 32;
  private static final int MAX_COUNTER_BYTES = 9;

  public Lineage {
    attempts = List.copyOf(attempts);
  }

  public boolean isNone() {
    return rank.order() == 0;
  }

  long maxEncodedBytes() {
    if (isNone()) return 0;
    return MAX_BYTES_BESIDE_LISTS
        + (long) heads.size() * VersionVector.MAX_ENTRY_BYTES
        + (long) attempts.size() * MAX_COUNTER_BYTES;
  }

  void writeTo(ByteWriter out) {
    heads.writeTo(out.writeLong(rank.time().packed()).writeVarLong(rank.order()));
    out.writeLong(request).writeList(attempts, out::writeVarLong);
  }

  static Lineage readFrom(ByteReader in) {
    return new Lineage(
        new Rank(new HybridTime(in.readLong()), in.readVarLong()),
        VersionVector.readFrom(in),
        in.readLong(),
        in.readList(ByteReader::readVarLong));
  }
}
