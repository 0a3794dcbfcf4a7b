package io.gramme.core.index;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import com.google.common.primitives.Bytes;
import com.ibm.icu.text.FilteredNormalizer2;
import com.ibm.icu.text.Normalizer2;
import com.ibm.icu.text.UnicodeSet;
import io.gramme.core.model.Blob;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Converts a text to its form without case: NFKC_Casefold of Unicode 16. The form is permanent.
 * Later characters stay unchanged, so neither the JDK nor a newer library changes a term.
 */
final class FoldedText {

  /** No UTF-8 has this byte, so a client appends it to end the range of a prefix. */
  private static final byte HIGHEST = (byte) 0xFF;

  /** Loads the tables at the first text beyond ASCII. */
  private static final class Unicode {
    static final Normalizer2 FOLDING =
        new FilteredNormalizer2(
            Normalizer2.getNFKCCasefoldInstance(), new UnicodeSet("[:age=16.0:]").freeze());
  }

  private FoldedText() {}

  /**
   * The term of a text in UTF-8; empty for other bytes, and for a text that no entry can have by
   * its size.
   */
  static Optional<Term> parse(Blob text) {
    byte[] bytes = text.bytes();
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == HIGHEST) end--;
    if (end > FieldReader.MAX_TERM_BYTES || !Utf8.isWellFormed(bytes, 0, end))
      return Optional.empty();
    Blob folded = Blob.utf8(fold(new String(bytes, 0, end, StandardCharsets.UTF_8)));
    return Optional.of(
        new Term(
            Blob.wrap(Bytes.concat(folded.bytes(), Arrays.copyOfRange(bytes, end, bytes.length)))));
  }

  static String fold(String text) {
    return CharMatcher.ascii().matchesAllOf(text)
        ? Ascii.toLowerCase(text)
        : Unicode.FOLDING.normalize(text);
  }
}
