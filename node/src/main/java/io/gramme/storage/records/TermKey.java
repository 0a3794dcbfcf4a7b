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

/**
 * The key of an entry of a secondary index: partition, kind of entry, bucket type, bucket, index,
 * term, key name. Index and term are escaped like the bucket of a {@link StoredKey}, so the entries
 * of an index sort like {@link TermEntry}.
 */
record TermKey(int partition, Key key, IndexTerm term) {

  byte[] toBytes() {
    return positionOf(
        partition, key.bucket(), term.index(), new TermEntry(term.term(), key.name()));
  }

  /**
   * The change that stores the entry.
   *
   * @param expiresMillis as in {@link io.gramme.core.index.RecordTerms}
   */
  EntryChange.Put expiring(long expiresMillis) {
    return ChecksummedValue.ofLong(expiresMillis).under(toBytes());
  }

  /** The bytes with which all keys of an index begin. */
  static ByteWriter begin(int partition, Bucket bucket, IndexName index) {
    ByteWriter out = EntryKind.TERM.begin(partition);
    StoredKey.writeBucket(out, bucket);
    StoredKey.writeName(out, index.bytes());
    return out;
  }

  /** The key of an entry, which need not exist. */
  static byte[] positionOf(int partition, Bucket bucket, IndexName index, TermEntry entry) {
    ByteWriter out = begin(partition, bucket, index);
    StoredKey.writeName(out, entry.term().bytes());
    return out.writeRaw(entry.key().bytes()).toByteArray();
  }

  /**
   * Reads a key that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static TermKey fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    try {
      int partition = EntryKind.TERM.readPartition(in);
      Bucket bucket = StoredKey.readBucket(in);
      IndexName index = new IndexName(StoredKey.readName(in));
      TermEntry entry = readEntry(in);
      return new TermKey(
          partition, new Key(bucket, entry.key()), new IndexTerm(index, entry.term()));
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("the key of a term with " + e.getMessage());
    }
  }

  /** Reads the rest of a key after {@link #begin}. Throws like {@link #fromBytes}. */
  static TermEntry readEntry(ByteReader in) {
    return new TermEntry(new Term(StoredKey.readName(in)), in.readRest());
  }
}
