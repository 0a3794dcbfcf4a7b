package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.terminal.Quantity;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The siblings of a key as one document: {@code context}, the {@code revision} in a consistent
 * type, and {@code siblings} with the {@code tag}, {@code content_type}, {@code modified}, {@code
 * indexes} and {@code value} of each. A value that is not UTF-8 is in {@code value_base64}.
 *
 * @param tree the document
 */
record KeyContents(JsonNode tree) {

  private static final String LINE = "\r\n";

  /** Converts the response to a read, which has one value or the siblings as parts. */
  static KeyContents of(ObjectResponse response) {
    ObjectNode tree = NodeSession.document("context", response.context());
    response.revision().ifPresent(revision -> tree.put("revision", revision));
    ArrayNode siblings = tree.putArray("siblings");
    if (response.status() == HttpStatus.SC_MULTIPLE_CHOICES) {
      for (ObjectResponse part : parts(response)) siblings.add(sibling(part));
    } else {
      siblings.add(sibling(response));
    }
    return new KeyContents(tree);
  }

  private static ObjectNode sibling(ObjectResponse part) {
    String tag = part.header("etag").orElse("").replace("\"", "");
    ObjectNode sibling = NodeSession.document("tag", tag);
    part.header("content-type").ifPresent(type -> sibling.put("content_type", type));
    part.header("last-modified").ifPresent(time -> sibling.put("modified", time));
    part.header("x-gramme-expires-in").ifPresent(left -> sibling.put("expires_in", left));
    if (part.header("x-riak-deleted").isPresent()) sibling.put("deleted", true);
    part.headers().entrySet().stream()
        .filter(header -> header.getKey().startsWith("x-riak-meta-"))
        .sorted(Map.Entry.comparingByKey())
        .forEach(header -> sibling.put(header.getKey(), header.getValue()));
    ObjectNode indexes = IndexEntries.of(part).tree();
    if (!indexes.isEmpty()) sibling.set("indexes", indexes);
    text(part.body())
        .ifPresentOrElse(
            text -> sibling.put("value", text),
            () -> sibling.put("value_base64", Base64.getEncoder().encodeToString(part.body())));
    return sibling;
  }

  private static Optional<String> text(byte[] bytes) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** Returns the number of siblings, including tombstones. */
  int count() {
    return tree.path("siblings").size();
  }

  /** Returns the value of the only sibling; empty if there are several. */
  Optional<byte[]> single() {
    return count() == 1 ? Optional.of(value(tree.path("siblings").get(0))) : Optional.empty();
  }

  private static byte[] value(JsonNode sibling) {
    return sibling.has("value")
        ? sibling.path("value").asText().getBytes(StandardCharsets.UTF_8)
        : Base64.getDecoder().decode(sibling.path("value_base64").asText());
  }

  /** Returns the index entries of all siblings as {@code NAME=TERM}, each once. */
  List<String> entries() {
    List<String> entries = new ArrayList<>();
    tree.path("siblings").forEach(sibling -> entries.addAll(entries(sibling)));
    return entries.stream().distinct().toList();
  }

  private static List<String> entries(JsonNode sibling) {
    List<String> entries = new ArrayList<>();
    for (Map.Entry<String, JsonNode> index : sibling.path("indexes").properties())
      index.getValue().forEach(term -> entries.add(index.getKey() + "=" + term.asText()));
    return entries;
  }

  /** Formats all siblings, each below a line with its metadata. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (JsonNode each : tree.path("siblings")) {
      boolean isDeleted = each.path("deleted").asBoolean();
      String expires =
          each.has("expires_in") ? "  expires in " + each.path("expires_in").asText() + " s" : "";
      lines.add(
          "--- "
              + each.path("tag").asText()
              + "  "
              + (isDeleted ? "deleted" : each.path("content_type").asText())
              + "  "
              + each.path("modified").asText()
              + expires
              + entries(each).stream().map(entry -> "  " + entry).collect(Collectors.joining()));
      if (!isDeleted) lines.add(text(each));
    }
    return lines;
  }

  private static String text(JsonNode sibling) {
    if (sibling.has("value")) return sibling.path("value").asText().stripTrailing();
    return "(" + new Quantity(value(sibling).length).bytes() + " that are no text)";
  }

  /**
   * Returns the parts of a {@code multipart/mixed} body (RFC 2046 §5.1). The text has one char per
   * byte, so that its indexes are those of the bytes.
   */
  private static List<ObjectResponse> parts(ObjectResponse response) {
    String type = response.header("content-type").orElse("");
    String boundary = type.replaceAll("(?i).*boundary=\"?([^\";]+).*", "$1");
    String text = LINE + new String(response.body(), StandardCharsets.ISO_8859_1);
    String delimiter = LINE + "--" + boundary;
    List<ObjectResponse> parts = new ArrayList<>();
    int start = text.indexOf(delimiter);
    while (start >= 0) {
      int end = text.indexOf(delimiter, start + delimiter.length());
      if (end >= 0) parts.add(part(text.substring(start + delimiter.length(), end)));
      start = end;
    }
    return parts;
  }

  private static ObjectResponse part(String text) {
    int blank = text.indexOf(LINE + LINE);
    Map<String, String> headers = new LinkedHashMap<>();
    for (String line : text.substring(0, Math.max(0, blank)).split(LINE)) {
      int colon = line.indexOf(':');
      if (colon > 0)
        ObjectResponse.addHeader(
            headers, line.substring(0, colon).strip(), line.substring(colon + 1).strip());
    }
    String value = text.substring(blank + LINE.length() * 2);
    return new ObjectResponse(200, headers, value.getBytes(StandardCharsets.ISO_8859_1));
  }
}
