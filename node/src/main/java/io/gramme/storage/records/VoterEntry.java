package io.gramme.storage.records;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;

/**
 * What a partition stores about its votes.
 *
 * @param ceiling a number that no promise of the replica exceeds
 * @param horizon a time that no tombstone exceeds which the replica has confirmed for reaping.
 *     Format 5 has none
 * @param permit id of the {@link ContinuityPermit} under which the replica has enrolled; {@link
 *     ContinuityPermit#NONE} if it only stores a ceiling
 */
public record VoterEntry(long ceiling, HybridTime horizon, long permit) {

  /** The entry of a partition that stores none. */
  public static final VoterEntry NONE = new VoterEntry(0, HybridTime.ZERO, ContinuityPermit.NONE);

  static byte[] keyOf(int partition) {
    return EntryKind.VOTER.firstOf(partition);
  }

  EntryChange toChange(int partition) {
    boolean hasHorizon = !horizon.equals(HybridTime.ZERO);
    return new ChecksummedValue(
            3 * Long.BYTES,
            out -> {
              out.writeLong(ceiling).writeLong(permit);
              if (hasHorizon) out.writeLong(horizon.packed());
            })
        .under(keyOf(partition));
  }

  /**
   * Reads what {@link #toChange} stored.
   *
   * @throws StoreDamagedException if the entry is damaged
   */
  static VoterEntry of(byte[] key, byte[] value) {
    try {
      ByteReader in = ChecksummedValue.read(key, value);
      long ceiling = in.readLong();
      long permit = in.readLong();
      var horizon = new HybridTime(in.isAtEnd() ? 0 : in.readLong());
      in.expectEnd();
      return new VoterEntry(ceiling, horizon, permit);
    } catch (StoreDamagedException | MalformedBytesException e) {
      throw new StoreDamagedException("a voter entry: " + e.getMessage(), e);
    }
  }
}
