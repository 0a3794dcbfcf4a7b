package io.gramme.core.index;

import io.gramme.core.model.Blob;

/**
 * A term in the form in which its index sorts it. {@link IndexName} converts between this form and
 * the text of a client.
 *
 * @param bytes compared as unsigned bytes, also for integers
 */
public record Term(Blob bytes) implements Comparable<Term> {

  /** The lowest term. */
  public static final Term EMPTY = new Term(Blob.EMPTY);

  @Override
  public int compareTo(Term other) {
    return bytes.compareTo(other.bytes);
  }
}
