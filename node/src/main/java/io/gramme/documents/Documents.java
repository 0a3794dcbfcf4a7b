package io.gramme.documents;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts documents between their records and JSON. Thread-safe. {@link DocumentMapper} has the
 * rules.
 */
public final class Documents {

  private static final ObjectMapper MAPPER = DocumentMapper.create();

  private Documents() {}

  /**
   * The JSON of a document. All fields are sorted by name, because scripts read the first field
   * with a name.
   *
   * @param document a record of this package, a list of them, or an optional one. The JSON of an
   *     empty one has no fields
   */
  public static JsonNode tree(Object document) {
    if (Optional.empty().equals(document)) return MAPPER.createObjectNode();
    return sorted(MAPPER.valueToTree(document));
  }

  /** Jackson's own order would keep the fields of an unwrapped record together. */
  private static JsonNode sorted(JsonNode value) {
    if (value.isArray())
      return MAPPER.createArrayNode().addAll(value.valueStream().map(Documents::sorted).toList());
    if (!value.isObject()) return value;
    SortedMap<String, JsonNode> fields = new TreeMap<>();
    value.forEachEntry((name, field) -> fields.put(name, sorted(field)));
    return new ObjectNode(MAPPER.getNodeFactory(), fields);
  }

  /**
   * Reads a document of any version.
   *
   * @throws InvalidDocumentException if a field has another type, or the record rejects its value
   */
  public static <T extends Record> T read(JsonNode tree, Class<T> type) {
    return read(tree, MAPPER.constructType(type));
  }

  /**
   * Reads a list of documents.
   *
   * @throws InvalidDocumentException as {@link #read(JsonNode, Class)} does
   */
  public static <T extends Record> List<T> readList(JsonNode tree, Class<T> type) {
    return read(tree, MAPPER.getTypeFactory().constructCollectionType(List.class, type));
  }

  /** Reads a document from a sender that may be no node. Empty if the JSON is invalid. */
  public static <T extends Record> Optional<T> tryRead(JsonNode tree, Class<T> type) {
    try {
      return Optional.of(read(tree, type));
    } catch (InvalidDocumentException e) {
      return Optional.empty();
    }
  }

  /** Parses the body of a response. Empty if it is no JSON object, or is nested too deeply. */
  public static Optional<JsonNode> parse(byte[] json) {
    try {
      return Optional.of(MAPPER.readTree(json)).filter(JsonNode::isObject);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static <T> T read(JsonNode tree, JavaType type) {
    if (!tree.isContainerNode()) throw new InvalidDocumentException();
    try {
      return MAPPER.treeToValue(tree, type);
    } catch (IOException e) {
      throw new InvalidDocumentException(e);
    }
  }
}
