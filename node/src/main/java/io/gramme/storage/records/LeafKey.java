package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;

/**
 * The key of the entry with the hash of a leaf.
 *
 * @param partition from 0
 * @param replicas the number of replicas, which selects the tree
 * @param leaf from 0
 */
record LeafKey(int partition, int replicas, int leaf) {

  byte[] toBytes() {
    return EntryKind.LEAF.begin(partition).writeByte(replicas).writeInt(leaf).toByteArray();
  }

  /** The change that stores the hash of the leaf. A hash of 0 has no entry. */
  EntryChange holding(long hash) {
    byte[] key = toBytes();
    return hash == 0 ? new EntryChange.Delete(key) : ChecksummedValue.ofLong(hash).under(key);
  }

  /**
   * Reads a key that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static LeafKey fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    LeafKey key = new LeafKey(EntryKind.LEAF.readPartition(in), in.readByte(), in.readInt());
    in.expectEnd();
    return key;
  }
}
