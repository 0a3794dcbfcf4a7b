package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.nio.ByteBuffer;

/**
 * The key of an entry of a secondary index: bucket type, bucket, index, term, key name, partition.
 * The names are escaped like the bucket of a {@link StoredKey}, so the entries of an index sort
 * like {@link TermEntry}, across the partitions of a node.
 */
record TermKey(int partition, Key key, IndexTerm term) {

  byte[] toBytes() {
    ByteWriter out = begin(key.bucket(), term.index(), term.term());
    StoredKey.writeName(out, key.name());
    return out.writeInt(partition).toByteArray();
  }

  /**
   * The change that stores the entry.
   *
   * @param value an encoded {@link TermValue}
   */
  EntryChange.Put holding(long value) {
    return ChecksummedValue.ofLong(value).under(toBytes());
  }

  /** The bytes with which all keys of an index begin. */
  static ByteWriter begin(Bucket bucket, IndexName index) {
    ByteWriter out = EntryKind.TERM.begin(EntryKind.NODE);
    StoredKey.writeBucket(out, bucket);
    StoredKey.writeName(out, index.bytes());
    return out;
  }

  private static ByteWriter begin(Bucket bucket, IndexName index, Term term) {
    ByteWriter out = begin(bucket, index);
    StoredKey.writeName(out, term.bytes());
    return out;
  }

  /** The lower bound of the keys from an entry on, which need not exist. */
  static byte[] firstOf(Bucket bucket, IndexName index, TermEntry entry) {
    ByteWriter out = begin(bucket, index, entry.term());
    StoredKey.writeName(out, entry.key());
    return out.toByteArray();
  }

  /** The upper bound of the keys with a term, exclusive. */
  static byte[] endOf(Bucket bucket, IndexName index, Term term) {
    byte[] end = begin(bucket, index, term).toByteArray();
    end[end.length - 1]++;
    return end;
  }

  /**
   * Reads a key that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static TermKey fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    try {
      EntryKind.TERM.readPartition(in);
      Bucket bucket = StoredKey.readBucket(in);
      IndexName index = new IndexName(StoredKey.readName(in));
      TermEntry entry = readEntry(in);
      return new TermKey(
          in.readInt(), new Key(bucket, entry.key()), new IndexTerm(index, entry.term()));
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("the key of a term with " + e.getMessage());
    }
  }

  /** Reads the term and the name that follow the index. Throws like {@link #fromBytes}. */
  static TermEntry readEntry(ByteReader in) {
    return new TermEntry(new Term(StoredKey.readName(in)), StoredKey.readName(in));
  }

  /** The partition of an undamaged key. */
  static int partitionOf(byte[] key) {
    return ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES);
  }
}
