package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.records.HintStore.Hint;

/** A hint with its key, as stored in the engine. */
record HintEntry(HintKey at, Hint hint) {

  static ChecksummedValue valueOf(Hint hint) {
    return new ChecksummedValue(
        Long.BYTES + hint.record().expectedBytes(),
        out -> hint.record().writeTo(out.writeLong(hint.sinceMillis())));
  }

  /**
   * Reads an entry.
   *
   * @throws StoreDamagedException if the entry is damaged
   */
  static HintEntry fromBytes(byte[] key, byte[] value) {
    ByteReader in = ChecksummedValue.read(key, value);
    try {
      HintKey at = HintKey.fromBytes(key);
      long sinceMillis = in.readLong();
      Hint hint = new Hint(LocalRecord.readFrom(in), sinceMillis);
      return new HintEntry(at, hint);
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }
}
