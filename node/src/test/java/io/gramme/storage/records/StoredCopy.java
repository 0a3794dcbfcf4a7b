package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.EntryKind;
import java.util.Optional;

/**
 * A record or a hint in the entry of an engine, for checks that look at a disk.
 *
 * @param target empty for a record
 */
public record StoredCopy(Key key, LocalRecord record, Optional<NodeId> target) {

  /** Decodes the entry of a record or a hint; empty if it is damaged. */
  public static Optional<StoredCopy> of(byte[] key, byte[] value) {
    try {
      if (!isOfHint(key)) {
        LocalRecord record = PartitionEntries.decodedRecord(key, value);
        return Optional.of(
            new StoredCopy(PartitionEntries.decodedKey(key), record, Optional.empty()));
      }
      HintEntry it = HintEntry.fromBytes(key, value);
      return Optional.of(
          new StoredCopy(it.at().key(), it.hint().record(), Optional.of(it.at().target())));
    } catch (StoreDamagedException e) {
      return Optional.empty();
    }
  }

  public static boolean isOfRecord(byte[] key) {
    return EntryKind.RECORD.isKindOf(key);
  }

  public static boolean isOfHint(byte[] key) {
    return key[0] == EntryKind.HINT.letter();
  }

  public static byte[] firstHint() {
    return HintKey.firstOf(EntryKind.HINT);
  }

  public static byte[] endOfHints() {
    return HintKey.endOf(EntryKind.HINT);
  }

  public boolean isHint() {
    return target.isPresent();
  }
}
