package io.gramme.core.index;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The name of an index. It determines the form and the order of the terms.
 *
 * @param bytes any bytes but capital letters of ASCII, with the suffix or the name of a {@link
 *     Kind}
 */
public record IndexName(Blob bytes) implements Comparable<IndexName> {

  /** The kinds of indexes. */
  public enum Kind {
    /** A term is any bytes. */
    BINARY("_bin", true),
    /** A term is a decimal integer of any size. */
    INTEGER("_int", true),
    /** A term is a decimal number. */
    NUMBER("_num", true),
    /** A term is a text without its case. */
    TEXT("_text", true),
    /** The term is the key. */
    KEY("$key", false),
    /** All keys of the bucket. */
    BUCKET("$bucket", false);

    private static final List<Kind> ALL = List.of(values());

    private final String ending;
    private final boolean isSuffix;

    Kind(String ending, boolean isSuffix) {
      this.ending = ending;
      this.isSuffix = isSuffix;
    }

    private static Optional<Kind> of(byte[] name) {
      for (Kind kind : ALL) if (kind.matches(name)) return Optional.of(kind);
      return Optional.empty();
    }

    private boolean matches(byte[] name) {
      int from = name.length - ending.length();
      if (from < 0 || (from > 0 && !isSuffix)) return false;
      for (int i = from; i < name.length; i++) if (name[i] != ending.charAt(i - from)) return false;
      return true;
    }
  }

  public static final IndexName KEY = of("$key");
  public static final IndexName BUCKET = of("$bucket");

  /**
   * The keys that exceed the limits of a declared index, with the name of that index as their term.
   * This name needs a declaration and is no UTF-8, so no client can use it.
   */
  public static final IndexName EXCESS =
      new IndexName(Blob.wrap("\u00ff_text".getBytes(StandardCharsets.ISO_8859_1)));

  public IndexName {
    if (Kind.of(bytes.bytes()).isEmpty() || !lowerCase(bytes).equals(bytes))
      throw new IllegalArgumentException(
          "'" + new Excerpt(bytes.text()) + "' is not the name of an index");
  }

  /** The index with a valid UTF-8 name in lower case. */
  public static IndexName of(String name) {
    return new IndexName(Blob.utf8(name));
  }

  /** The index with a name in any case; empty if the name has no kind. */
  public static Optional<IndexName> parse(Blob anyCase) {
    Blob name = lowerCase(anyCase);
    return Kind.of(name.bytes()).map(kind -> new IndexName(name));
  }

  public Kind kind() {
    return Kind.of(bytes.bytes()).orElseThrow();
  }

  /** Whether values have terms in this index. Queries of the others read the records. */
  public boolean hasEntries() {
    return kind().isSuffix;
  }

  /**
   * Whether only a declaration creates entries. Clients cannot send any, and 0.3.0 lacks the kind.
   */
  public boolean needsDeclaration() {
    return kind() == Kind.NUMBER || kind() == Kind.TEXT;
  }

  /** Whether the terms are numbers. */
  public boolean hasNumbers() {
    return kind() == Kind.INTEGER || kind() == Kind.NUMBER;
  }

  /** The term for the text of a client; empty if the kind has no such term. */
  public Optional<Term> term(Blob text) {
    return switch (kind()) {
      case INTEGER -> SortableInteger.parse(text);
      case NUMBER -> SortableDecimal.parse(text);
      case TEXT -> FoldedText.parse(text);
      case BINARY, KEY, BUCKET -> Optional.of(new Term(text));
    };
  }

  /**
   * The text of a term for a client. A number has no needless zeros.
   *
   * @throws IllegalArgumentException if the index needs an integer, and the term is none
   */
  public Blob text(Term term) {
    return switch (kind()) {
      case INTEGER -> SortableInteger.text(term);
      case NUMBER -> SortableDecimal.text(term);
      case BINARY, TEXT, KEY, BUCKET -> term.bytes();
    };
  }

  @Override
  public int compareTo(IndexName other) {
    return bytes.compareTo(other.bytes);
  }

  private static Blob lowerCase(Blob name) {
    byte[] lower = name.bytes().clone();
    for (int i = 0; i < lower.length; i++)
      if (lower[i] >= 'A' && lower[i] <= 'Z') lower[i] = (byte) (lower[i] - 'A' + 'a');
    return Blob.wrap(lower);
  }
}
