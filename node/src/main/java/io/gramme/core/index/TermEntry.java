package io.gramme.core.index;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;

/**
 * An entry of one index in one bucket, or a position among these. Entries sort by term, then by
 * key.
 *
 * @param term empty in an index without {@linkplain IndexName#hasEntries stored entries}
 * @param key the name of the key
 */
public record TermEntry(Term term, Blob key) implements Comparable<TermEntry> {

  /** The position before all entries. No key is empty. */
  public static final TermEntry START = new TermEntry(Term.EMPTY, Blob.EMPTY);

  /** The entry of a key in {@link IndexName#KEY} and {@link IndexName#BUCKET}. */
  public static TermEntry ofKey(Blob key) {
    return new TermEntry(Term.EMPTY, key);
  }

  public boolean isStart() {
    return size() == 0;
  }

  /** The number of bytes of term and key. */
  public int size() {
    return term.bytes().size() + key.size();
  }

  @Override
  public int compareTo(TermEntry other) {
    if (this == other) return 0;
    int byTerm = term.compareTo(other.term);
    return byTerm != 0 ? byTerm : key.compareTo(other.key);
  }

  public void writeTo(ByteWriter out) {
    out.writeBlob(term.bytes()).writeBlob(key);
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  public static TermEntry readFrom(ByteReader in) {
    TermEntry entry = new TermEntry(new Term(in.readBlob()), in.readBlob());
    if (entry.key.size() > Key.MAX_NAME_BYTES)
      throw new MalformedBytesException("a key of " + entry.key.size() + " bytes");
    return entry;
  }
}
