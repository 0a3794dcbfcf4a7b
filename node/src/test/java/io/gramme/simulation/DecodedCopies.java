package io.gramme.simulation;

import io.gramme.core.model.Key;
import io.gramme.core.ring.Ring;
import io.gramme.storage.records.StoredCopy;
import io.gramme.storage.records.StoredKey;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/** Decodes each stored record and hint of a history once, because the checks read them often. */
final class DecodedCopies {

  private final Map<byte[], Optional<StoredCopy>> byValue = new IdentityHashMap<>();
  private final Map<Key, byte[]> places = new HashMap<>();

  /** The copy in an entry; empty if it is damaged. */
  Optional<StoredCopy> of(byte[] key, byte[] value) {
    return byValue.computeIfAbsent(value, any -> StoredCopy.of(key, value));
  }

  /** The key of the entry with a record. */
  byte[] placeOf(Key key, Ring ring) {
    return places.computeIfAbsent(key, any -> new StoredKey(ring.partitionOf(key), key).toBytes());
  }
}
