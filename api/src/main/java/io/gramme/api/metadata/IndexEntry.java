package io.gramme.api.metadata;

import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import java.util.Optional;

/**
 * One term of a value in one index.
 *
 * @param index the name of the index, without capital letters of ASCII
 */
public record IndexEntry(Blob index, Blob term) {

  /** The reasons to reject an entry. */
  public enum Problem {
    /** The name does not end with the type of an index. */
    UNKNOWN_TYPE,
    /** The term of an integer index is no integer. */
    INVALID_TERM
  }

  /** The entry for a name in any case. */
  public static IndexEntry of(Blob index, Blob term) {
    byte[] lower = index.bytes().clone();
    for (int i = 0; i < lower.length; i++)
      if (lower[i] >= 'A' && lower[i] <= 'Z') lower[i] = (byte) (lower[i] - 'A' + 'a');
    return new IndexEntry(Blob.wrap(lower), term);
  }

  /** Empty for a valid entry. */
  public Optional<Problem> problem() {
    String name = HeaderSyntax.text(index);
    if (!Attributes.isIndexName(name)) return Optional.of(Problem.UNKNOWN_TYPE);
    return Attributes.isTerm(name, HeaderSyntax.text(term))
        ? Optional.empty()
        : Optional.of(Problem.INVALID_TERM);
  }
}
