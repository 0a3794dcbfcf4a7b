package io.gramme.core.index;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.google.common.base.Utf8;
import com.google.common.collect.Maps;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
   * @param miss the first reason for a lacking term in any index. A missing field is none
   * @param excess the indexes whose limits the value exceeds
   */
  record Found(List<IndexTerm> terms, Optional<FieldMiss> miss, Map<IndexName, FieldMiss> excess) {

    private static final Found NO_JSON =
        new Found(List.of(), Optional.of(FieldMiss.NO_JSON), Map.of());
  }

  /** A text, number or boolean. Unlike the string "2.0", the decimal 2.0 is an integer. */
  private record Element(String text, boolean isDecimal) {}

  /** An index, and the way from the current token to its field. */
  private record Search(IndexName index, JsonPointer rest) {}

  private final JsonParser parser;
  private final List<IndexTerm> terms = new ArrayList<>();
  private final Map<IndexName, Set<Element>> elements = new HashMap<>();
  private final Map<IndexName, FieldMiss> excess = new HashMap<>();
  private Optional<FieldMiss> miss = Optional.empty();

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
      return parser.nextToken() == null
          ? new Found(reader.terms, reader.miss, reader.excess)
          : Found.NO_JSON;
    } catch (StreamConstraintsException tooDeep) {
      return new Found(
          List.of(),
          Optional.of(FieldMiss.TOO_DEEP),
          Maps.toMap(declared.fields().keySet(), any -> FieldMiss.TOO_DEEP));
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
    Set<Element> seen = elements.computeIfAbsent(index, first -> new HashSet<>());
    if (seen.size() > MAX_TERMS || !fits(index, parser.getTextLength())) return;
    Element element = new Element(parser.getText(), parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT));
    if (!seen.add(element) || !holds(index, seen.size() <= MAX_TERMS, FieldMiss.TOO_MANY)) return;
    Optional<Term> term = termOf(index, element);
    if (term.isPresent()) terms.add(new IndexTerm(index, term.get()));
    else if (index.hasNumbers()) onMiss(index, missOfNumber(index, element.text()));
  }

  private Optional<Term> termOf(IndexName index, Element element) {
    if (element.isDecimal() && index.kind() == IndexName.Kind.INTEGER)
      return integer(index, element.text())
          .map(Blob::utf8)
          .filter(it -> fits(index, it.size()))
          .flatMap(index::term);
    Blob bytes = Blob.utf8(element.text());
    if (!fits(index, bytes.size())
        || !holds(index, bytes.text().equals(element.text()), FieldMiss.BROKEN_TEXT))
      return Optional.empty();
    // A text can grow when it is folded.
    return index.term(bytes).filter(it -> index.hasNumbers() || fits(index, it.bytes().size()));
  }

  private static FieldMiss missOfNumber(IndexName index, String text) {
    if (SortableDecimal.valueOf(text).isEmpty()) return FieldMiss.NO_NUMBER;
    return index.kind() == IndexName.Kind.INTEGER ? FieldMiss.DECIMAL : FieldMiss.OUT_OF_RANGE;
  }

  /** The digits of a number such as 2.0 or 1e3. Their count is checked before they are written. */
  private Optional<String> integer(IndexName index, String number) {
    return SortableDecimal.valueOf(number)
        .filter(it -> it.scale() <= 0 && fits(index, (long) it.precision() - it.scale()))
        .map(BigDecimal::toPlainString);
  }

  private boolean fits(IndexName index, long bytes) {
    return holds(index, bytes <= MAX_TERM_BYTES, FieldMiss.TOO_LONG);
  }

  private boolean holds(IndexName index, boolean condition, FieldMiss otherwise) {
    if (!condition) onMiss(index, otherwise);
    return condition;
  }

  private void onMiss(IndexName index, FieldMiss why) {
    if (miss.isEmpty()) miss = Optional.of(why);
    if (why.isLimit()) excess.putIfAbsent(index, why);
  }
}
