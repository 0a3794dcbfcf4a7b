package io.gramme.core.index;

import com.fasterxml.jackson.core.JsonPointer;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The indexes that a bucket declares on fields of its JSON values.
 *
 * @param fields the JSON Pointer (RFC 6901) of each index
 */
public record FieldIndexes(SortedMap<IndexName, JsonPointer> fields) {

  /** The limit for a request. A merge, or the indexes of its type, can give a bucket more. */
  public static final int MAX_COUNT = 16;

  public static final FieldIndexes NONE = new FieldIndexes(new TreeMap<>());

  private static final int MAX_CHARACTERS = 256;
  private static final Pattern INVALID_ESCAPE = Pattern.compile("~(?![01])");

  public FieldIndexes {
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
  }

  /** The declarations in a property. An invalid one, which an earlier version stored, has none. */
  public static FieldIndexes of(Object property) {
    if (flawIn(property).isPresent()) return NONE;
    SortedMap<IndexName, JsonPointer> fields = new TreeMap<>();
    ((Map<?, ?>) property)
        .forEach((name, field) ->
            fields.put(IndexName.of((String) name), JsonPointer.compile((String) field)));
    return new FieldIndexes(fields);
  }

  /**
   * A description of the values that may replace these declarations, if the property has another
   * one.
   */
  public Optional<String> problemIn(Object property) {
    return property instanceof Map<?, ?> next && next.size() > Math.max(MAX_COUNT, fields.size())
        ? Optional.of("at most " + MAX_COUNT + " indexes")
        : flawIn(property);
  }

  private static Optional<String> flawIn(Object property) {
    if (!(property instanceof Map<?, ?> declared))
      return Optional.of("an object with the field of each index, as {\"city_bin\":\"/city\"}");
    String length = ", of at most " + MAX_CHARACTERS + " characters";
    if (!declared.keySet().stream().allMatch(FieldIndexes::isName))
      return Optional.of("names in lower case that end in _bin, _int, _num or _text" + length);
    if (!declared.values().stream().allMatch(FieldIndexes::isPointer))
      return Optional.of("fields as JSON Pointers, such as /address/city" + length);
    return Optional.empty();
  }

  private static boolean isName(Object name) {
    return name instanceof String text
        && text.length() <= MAX_CHARACTERS
        && IndexName.parse(Blob.utf8(text))
            .filter(it -> it.hasEntries() && it.bytes().text().equals(text))
            .isPresent();
  }

  private static boolean isPointer(Object field) {
    return field instanceof String text
        && text.length() <= MAX_CHARACTERS
        && (text.isEmpty() || text.startsWith("/"))
        && !INVALID_ESCAPE.matcher(text).find();
  }

  /** The declaration of one index, or none. */
  public FieldIndexes only(IndexName index) {
    JsonPointer field = fields.get(index);
    return field == null ? NONE : new FieldIndexes(new TreeMap<>(Map.of(index, field)));
  }

  /** The sentence for a value that exceeds the limits of an index, whose queries would miss it. */
  public Optional<String> excessIn(Key key, Blob value) {
    if (isEmpty()) return Optional.empty();
    FieldTerms terms = new FieldTerms(key, this);
    terms.forEach(value, any -> {});
    return terms.excess().entrySet().stream()
        .findFirst()
        .map(it ->
            "the value exceeds a limit of the declared index %s: %s"
                .formatted(new Excerpt(it.getKey().bytes().text()), it.getValue().text()));
  }

  /** The declarations as the value of their property. */
  public SortedMap<String, String> toProperty() {
    SortedMap<String, String> property = new TreeMap<>();
    fields.forEach((index, field) -> property.put(index.bytes().text(), field.toString()));
    return property;
  }

  /** Whether an index has a kind that 0.3.0 lacks. */
  public boolean hasLaterKinds() {
    return fields.keySet().stream().anyMatch(IndexName::needsDeclaration);
  }

  public boolean isEmpty() {
    return fields.isEmpty();
  }

  /** The indexes that only one of the two declares, or that have different fields. */
  public SortedSet<IndexName> differingFrom(FieldIndexes other) {
    SortedSet<IndexName> names = new TreeSet<>(fields.keySet());
    names.addAll(other.fields.keySet());
    names.removeIf(name -> Objects.equals(fields.get(name), other.fields.get(name)));
    return names;
  }

  public void writeTo(ByteWriter out) {
    out.writeList(
        List.copyOf(fields.entrySet()),
        it -> out.writeBlob(it.getKey().bytes()).writeText(it.getValue().toString()));
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  public static FieldIndexes readFrom(ByteReader in) {
    Map<String, String> property = new HashMap<>();
    for (var each : in.readList(it -> Map.entry(it.readBlob().text(), it.readText())))
      property.put(each.getKey(), each.getValue());
    if (flawIn(property).isPresent())
      throw new MalformedBytesException("an invalid declaration of an index");
    return of(property);
  }
}
