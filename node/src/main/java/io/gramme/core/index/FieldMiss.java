package io.gramme.core.index;

/** The reason why a value lacks a term in a declared index. */
public enum FieldMiss {
  NO_JSON("no JSON"),
  TOO_DEEP("deeper than " + FieldReader.MAX_DEPTH + " levels"),
  NO_FIELD("the field is missing, null, an object or an empty array"),
  DECIMAL("a decimal number, and no plain integer"),
  NO_NUMBER("no number"),
  OUT_OF_RANGE(
      "more than "
          + SortableDecimal.MAX_DIGITS
          + " digits, or an exponent beyond "
          + SortableDecimal.MAX_EXPONENT),
  BROKEN_TEXT("half of a surrogate pair"),
  TOO_LONG("longer than " + FieldReader.MAX_TERM_BYTES + " bytes"),
  TOO_MANY(
      "more than "
          + FieldReader.MAX_TERMS
          + " different elements, or than "
          + (FieldTerms.MAX_BYTES >> 10)
          + " KiB of entries");

  private final String text;

  FieldMiss(String text) {
    this.text = text;
  }

  /** Whether the value has a term by the rules of its index, and only a limit omits it. */
  public boolean isLimit() {
    return this == TOO_DEEP || this == OUT_OF_RANGE || this == TOO_LONG || this == TOO_MANY;
  }

  /** The reason, for operators. */
  public String text() {
    return text;
  }
}
