package io.gramme.storage.records;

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
 * @param permit id of the {@link ContinuityPermit} under which the replica has enrolled; {@link
 *     ContinuityPermit#NONE} if it only stores a ceiling
 */
public record VoterEntry(long ceiling, long permit) {

  /** The entry of a partition that stores none. */
  public static final VoterEntry NONE = new VoterEntry(0, ContinuityPermit.NONE);

  static byte[] keyOf(int partition) {
    return EntryKind.VOTER.firstOf(partition);
  }

  EntryChange toChange(int partition) {
    return new ChecksummedValue(2 * Long.BYTES, out -> out.writeLong(ceiling).writeLong(permit))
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
      VoterEntry entry = new VoterEntry(in.readLong(), in.readLong());
      in.expectEnd();
      return entry;
    } catch (StoreDamagedException | MalformedBytesException e) {
      throw new StoreDamagedException("a voter entry: " + e.getMessage(), e);
    }
  }
}
