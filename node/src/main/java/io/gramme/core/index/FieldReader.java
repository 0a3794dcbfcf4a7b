package io.gramme.core.index;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.common.base.Utf8;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the terms of declared indexes in one value, in one pass. All replicas must find the same
 * terms, so a change of these rules needs a new build of the entries.
 */
final class FieldReader {

  static final int MAX_DEPTH = 100;
  static final int MAX_TERM_BYTES = 1 << 10;

  /** The limit is for each index, so that a new declaration changes no entry of another one. */
  static final int MAX_TERMS = 1_000;

  /** A table of names would keep long ones in memory, and reject those whose hashes collide. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .build();

  /**
   * The terms of a value.
   *
   * @param isWhole false if the value is no JSON, or if a limit has excluded a term
   */
  record Found(List<IndexTerm> terms, boolean isWhole) {
    private static final Found NO_JSON = new Found(List.of(), false);
  }

  /** An index, and the way from the current token to its field. */
  private record Search(IndexName index, JsonPointer rest) {}

  private final JsonParser parser;
  private final List<IndexTerm> terms = new ArrayList<>();
  private final Map<IndexName, Integer> elements = new HashMap<>();
  private boolean isWhole = true;

  private FieldReader(JsonParser parser) {
    this.parser = parser;
  }

  static Found read(Blob value, FieldIndexes declared) {
    if (!Utf8.isWellFormed(value.bytes())) return Found.NO_JSON;
    List<Search> searches = new ArrayList<>();
    declared.fields().forEach((index, field) -> searches.add(new Search(index, field)));
    String text = value.text();
    try (JsonParser parser =
        JSON.createParser(text.startsWith("\ufeff") ? text.substring(1) : text)) {
      if (parser.nextToken() == null) return Found.NO_JSON;
      FieldReader reader = new FieldReader(parser);
      reader.value(searches);
      return parser.nextToken() == null ? new Found(reader.terms, reader.isWhole) : Found.NO_JSON;
    } catch (IOException invalid) {
      return Found.NO_JSON;
    }
  }

  private void value(List<Search> searches) throws IOException {
    if (searches.isEmpty()) parser.skipChildren();
    else if (parser.isExpectedStartObjectToken()) object(searches);
    else if (parser.isExpectedStartArrayToken()) array(searches);
    else if (!parser.hasToken(JsonToken.VALUE_NULL))
      for (Search search : searches) if (search.rest().matches()) add(search.index());
  }

  private void object(List<Search> searches) throws IOException {
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      List<Search> inner = new ArrayList<>();
      for (Search search : searches)
        if (search.rest().matchesProperty(parser.currentName()))
          inner.add(new Search(search.index(), search.rest().tail()));
      parser.nextToken();
      value(inner);
    }
  }

  private void array(List<Search> searches) throws IOException {
    for (int position = 0; parser.nextToken() != JsonToken.END_ARRAY; position++) {
      List<Search> inner = new ArrayList<>();
      for (Search search : searches) {
        if (search.rest().matches()) inner.add(search);
        else if (search.rest().matchesElement(position))
          inner.add(new Search(search.index(), search.rest().tail()));
      }
      value(inner);
    }
  }

  private void add(IndexName index) throws IOException {
    boolean hasRoom = elements.merge(index, 1, Integer::sum) <= MAX_TERMS;
    isWhole &= hasRoom;
    if (!hasRoom || !fits(parser.getTextLength())) return;
    boolean isDecimal =
        parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && index.kind() == IndexName.Kind.INTEGER;
    Optional<String> text = isDecimal ? integer(parser.getText()) : Optional.of(parser.getText());
    text.map(Blob::utf8)
        .filter(it -> fits(it.size()))
        .flatMap(index::term)
        .ifPresent(term -> terms.add(new IndexTerm(index, term)));
  }

  /** The digits of a number such as 2.0 or 1e3. Their count is checked before they are written. */
  private Optional<String> integer(String number) {
    try {
      BigDecimal value = new BigDecimal(number).stripTrailingZeros();
      boolean isTerm = value.scale() <= 0 && fits((long) value.precision() - value.scale());
      return isTerm ? Optional.of(value.toPlainString()) : Optional.empty();
    } catch (NumberFormatException | ArithmeticException hugeExponent) {
      return Optional.empty();
    }
  }

  private boolean fits(long bytes) {
    isWhole &= bytes <= MAX_TERM_BYTES;
    return bytes <= MAX_TERM_BYTES;
  }
}
