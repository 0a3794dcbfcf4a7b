package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Key;
import io.gramme.storage.entries.EntryKind;

/**
 * The key of an index entry. A leaf is a range of hashes, so its entries are adjacent for any shape
 * of the tree.
 *
 * @param partition from 0
 * @param replicas the number of replicas, which selects the tree
 * @param keyHash the position in the tree
 */
record IndexKey(int partition, int replicas, long keyHash, Key key) {

  byte[] toBytes() {
    ByteWriter out = EntryKind.INDEX.begin(partition).writeByte(replicas).writeLong(keyHash);
    StoredKey.writeKey(out, key);
    return out.toByteArray();
  }

  /** The lower bound of the entries of a leaf, inclusive. */
  static byte[] firstOf(int partition, int replicas, TreeShape shape, int leaf) {
    return firstOf(partition, replicas, shape.minHashOf(leaf));
  }

  /** The lower bound of the entries of a tree from a hash on, inclusive. */
  static byte[] firstOf(int partition, int replicas, long keyHash) {
    return EntryKind.INDEX.begin(partition).writeByte(replicas).writeLong(keyHash).toByteArray();
  }

  /** The upper bound of the entries of a leaf, exclusive. */
  static byte[] endOf(int partition, int replicas, TreeShape shape, int leaf) {
    return leaf + 1 < shape.leaves()
        ? firstOf(partition, replicas, shape, leaf + 1)
        : endOf(partition, replicas);
  }

  /** The upper bound of the entries of a tree, exclusive. */
  static byte[] endOf(int partition, int replicas) {
    return EntryKind.INDEX.begin(partition).writeByte(replicas + 1).toByteArray();
  }

  /**
   * Reads a key that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static IndexKey fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    return new IndexKey(
        EntryKind.INDEX.readPartition(in), in.readByte(), in.readLong(), StoredKey.readKey(in));
  }
}
