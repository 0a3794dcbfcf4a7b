package io.gramme.core.index;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import java.util.List;

/**
 * The terms of an index between two ends. It includes both, and is empty if the first is above the
 * last. The ends are keys in {@link IndexName#KEY}, and have no effect in {@link IndexName#BUCKET}.
 */
public record TermRange(IndexName index, Term from, Term to, TermOrder order) {

  /** All keys of a bucket. */
  public static final TermRange ALL_KEYS = exactly(IndexName.BUCKET, Term.EMPTY);

  /** A range in ascending order. */
  public TermRange(IndexName index, Term from, Term to) {
    this(index, from, to, TermOrder.ASCENDING);
  }

  public static TermRange exactly(IndexName index, Term term) {
    return new TermRange(index, term, term);
  }

  /** The same entries in an order. The lower end stays the first. */
  public TermRange in(TermOrder other) {
    return new TermRange(index, from, to, other);
  }

  public boolean isDescending() {
    return order == TermOrder.DESCENDING;
  }

  /** Whether an entry of this index is between the ends. */
  public boolean contains(TermEntry entry) {
    if (index.kind() == IndexName.Kind.BUCKET) return true;
    Blob subject = subject(entry);
    return from.bytes().compareTo(subject) <= 0 && subject.compareTo(to.bytes()) <= 0;
  }

  /** The part of an entry to which the ends and an expression apply: its term, or its key. */
  public Blob subject(TermEntry entry) {
    return index.hasEntries() ? entry.term().bytes() : entry.key();
  }

  /**
   * The entries of one key in this range, in ascending order. Deleted and expired values have none.
   *
   * @param nowMillis the time for the expiry of values, in milliseconds since 1970
   */
  public List<TermEntry> entriesOf(
      Key key, Siblings siblings, FieldIndexes declared, long nowMillis) {
    Siblings current = siblings.asOf(nowMillis);
    if (index.hasEntries())
      return RecordTerms.of(key, current, declared).keySet().stream()
          .filter(each -> each.index().equals(index))
          .map(each -> new TermEntry(each.term(), key.name()))
          .filter(this::contains)
          .toList();
    TermEntry entry = TermEntry.ofKey(key.name());
    boolean exists = !current.isEmpty() && !current.isDeleted();
    return exists && contains(entry) ? List.of(entry) : List.of();
  }

  /** Omits the order, which a message has at its end, where 0.6.0 reads it. */
  public void writeTo(ByteWriter out) {
    out.writeBlob(index.bytes()).writeBlob(from.bytes()).writeBlob(to.bytes());
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  public static TermRange readFrom(ByteReader in) {
    IndexName index =
        IndexName.parse(in.readBlob())
            .orElseThrow(() -> new MalformedBytesException("an invalid name of an index"));
    return new TermRange(index, new Term(in.readBlob()), new Term(in.readBlob()));
  }
}
