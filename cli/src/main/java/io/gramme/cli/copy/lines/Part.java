package io.gramme.cli.copy.lines;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A part of a line. Each method throws {@link IllegalArgumentException} if it has another form.
 *
 * @param name its name in messages
 * @param code the code of the line
 */
record Part(String name, JsonNode node, TextCode code) {

  Part get(String field) {
    return new Part(field, node.path(field), code);
  }

  boolean has(String field) {
    return node.has(field);
  }

  /** Requires an object without other fields, so that a misspelled one loses no data. */
  Part withOnly(Set<String> known) {
    require(node.isObject(), "an object");
    for (Map.Entry<String, JsonNode> field : node.properties())
      if (!known.contains(field.getKey()))
        throw new IllegalArgumentException(
            "%s cannot have the field '%s'".formatted(name, new Excerpt(field.getKey())));
    return this;
  }

  /** The fields of an object, each with its name; none if the part is missing. */
  List<Part> fields() {
    require(node.isObject() || node.isMissingNode(), "an object");
    List<Part> fields = new ArrayList<>(node.size());
    for (Map.Entry<String, JsonNode> it : node.properties())
      fields.add(new Part(it.getKey(), it.getValue(), code));
    return fields;
  }

  /** The elements of an array; none if the part is missing. */
  List<Part> elements() {
    require(node.isArray() || node.isMissingNode(), "an array");
    List<Part> elements = new ArrayList<>(node.size());
    String element = "an element of " + name;
    for (JsonNode it : node) elements.add(new Part(element, it, code));
    return elements;
  }

  String text() {
    require(node.isTextual(), "a text in quotes");
    return node.textValue();
  }

  Blob bytes() {
    return code.bytes(text());
  }

  /** The bytes of a text; empty if the part is missing. */
  Blob bytesOrNone() {
    return node.isMissingNode() ? Blob.EMPTY : bytes();
  }

  Blob base64() {
    String text = text();
    try {
      return Blob.wrap(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      throw invalid("Base64");
    }
  }

  /** The value of a Boolean; false if the part is missing. */
  boolean isTrue() {
    require(node.isBoolean() || node.isMissingNode(), "true or false");
    return node.booleanValue();
  }

  void require(boolean isValid, String form) {
    if (!isValid) throw invalid(form);
  }

  IllegalArgumentException invalid(String form) {
    return new IllegalArgumentException(
        new Excerpt(name) + (node.isMissingNode() ? " is missing" : " must be " + form));
  }
}
