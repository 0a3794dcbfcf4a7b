package io.gramme.client;

import java.util.List;

/**
 * The versions of a key that a client has read (Dynamo §4.4). Send it with the write that replaces
 * these versions. Two contexts are equal if they cover the same versions.
 *
 * @param encoded the value of the header {@code X-Riak-Vclock}, which is opaque; empty for {@link
 *     #NONE}
 * @param entries the index entries of these versions. A write with this context stores them again,
 *     except in the indexes that its bucket {@linkplain Bucket#indexing computes}
 */
public record Context(String encoded, List<IndexEntry> entries) {

  /** No versions. A write with this context is blind. */
  public static final Context NONE = new Context("");

  /** Copies the list. */
  public Context {
    entries = List.copyOf(entries);
  }

  /** A context without entries. A write with it keeps no entries of the replaced versions. */
  public Context(String encoded) {
    this(encoded, List.of());
  }

  /** Whether this is {@link #NONE}. */
  public boolean isNone() {
    return encoded.isEmpty();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Context context && encoded.equals(context.encoded);
  }

  @Override
  public int hashCode() {
    return encoded.hashCode();
  }
}
