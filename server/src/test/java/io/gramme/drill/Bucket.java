package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The buckets of each ring: one of each kind. */
enum Bucket {
  /** An export stores its position after a {@link #LARGE} value of this bucket. */
  ARCHIVE("default", "", Form.VALUES, IntStream.range(0, 1)),
  PLAIN("default", "", Form.VALUES, IntStream.range(0, 6)),
  /** Has {@code n_val} 1. */
  SINGLE("default", "", Form.VALUES, IntStream.range(0, 8)),
  /** The bulk paths need 16 keys in the first partition. The last 24 of these are there. */
  CARTS(
      "siblings",
      "",
      Form.VALUES,
      IntStream.of(
          900, 901, 902, 903, 10, 12, 22, 36, 41, 47, 49, 58, 70, 73, 90, 102, 111, 114, 126, 127,
          132, 140, 141, 142, 155, 156, 161, 163)),
  TAGS("sets", "datatype=set", Form.SET, IntStream.range(0, 2)),
  PROFILES("maps", "datatype=map", Form.MAP, IntStream.range(0, 2)),
  VISITS("counters", "datatype=counter", Form.COUNTER, IntStream.range(0, 2)),
  NAMES("consistent", "gramme_consistent=true", Form.VALUES, IntStream.range(0, 3));

  /** What the texts of a key's {@link Permitted} state mean. */
  enum Form {
    /** The field {@code v} of each sibling. */
    VALUES,
    /** The elements. */
    SET,
    /** The elements of the field {@code tags_set}. */
    MAP,
    /** The total, as the only text. */
    COUNTER
  }

  /** The end of the text of a value of almost 1 MiB. */
  static final String LARGE = "-large";

  private static final String PADDING = "x".repeat(1 << 20).substring(100);

  final String type;

  /** The property with which its type is created; empty for a type that each ring has. */
  final String typeProperty;

  final Form form;
  private final List<String> names;

  Bucket(String type, String typeProperty, Form form, IntStream numbers) {
    this.type = type;
    this.typeProperty = typeProperty;
    this.form = form;
    this.names = numbers.mapToObj(number -> "k" + number).toList();
  }

  List<Key> keys() {
    return names.stream().map(name -> new Key(this, name)).toList();
  }

  String path() {
    return "/types/" + type + "/buckets/" + this;
  }

  /** The words that name it in a command. */
  String words() {
    return this + " --type " + type;
  }

  /** The words that name it in a warning, if it has properties of its own. */
  String inWarnings() {
    if (this == NAMES) return "bucket type " + type;
    return "bucket " + (type.equals("default") ? "" : type + "/") + this;
  }

  /** The JSON value that has this text. */
  String value(String text) {
    return "{\"v\":\"%s\",\"padding\":\"%s\"}".formatted(text, text.endsWith(LARGE) ? PADDING : "");
  }

  /** The texts in the JSON form of a key, which reads and exports share. */
  Set<String> texts(JsonNode key) {
    JsonNode value = key.path("value");
    Stream<JsonNode> texts =
        switch (form) {
          case VALUES ->
              key.has("siblings")
                  ? key.path("siblings")
                      .valueStream()
                      .filter(sibling -> !sibling.path("deleted").asBoolean())
                      .map(sibling -> sibling.path("value").path("v"))
                  : Stream.of(key.path("v"));
          case SET -> value.valueStream();
          case MAP -> value.path("tags_set").valueStream();
          case COUNTER -> Stream.of(value);
        };
    return texts.map(JsonNode::asText).collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
