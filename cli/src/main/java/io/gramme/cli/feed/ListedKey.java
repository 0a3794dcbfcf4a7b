package io.gramme.cli.feed;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.keys.IndexEntries;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.documents.EmbeddedJson;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Converts the read of a listed key to a change, so that a reader needs only one form of lines. */
final class ListedKey {

  private static final Pattern LINK = Pattern.compile("<([^>]+)>;\\s*riaktag=\"?([^\",]*)");
  private static final Pattern INITIAL = Pattern.compile("(?<![^-])[a-z]");
  private static final Pattern JSON_TYPE =
      Pattern.compile("(?is)(application/json|[^;]*\\+json)\\s*(;.*)?");
  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x1f&&[^\\t\\n\\r]]");

  private ListedKey() {}

  /** From the JSON document of siblings, or of a data type. */
  static ObjectNode ofDocument(String key, ObjectResponse read) {
    return change(key).setAll(FeedPage.fields(read.text()));
  }

  /** From a single value, whose metadata are in headers. */
  static ObjectNode ofValue(String key, ObjectResponse read) {
    ObjectNode change = change(key).put("context", read.context());
    read.revision().ifPresent(revision -> change.put("revision", revision));
    ObjectNode sibling = change.putArray("siblings").addObject();
    sibling.put("vtag", header(read, "etag").replace("\"", ""));
    sibling.put("last_modified", header(read, "last-modified"));
    sibling.put("deleted", false).put("content_type", header(read, "content-type"));
    read.header("content-encoding").ifPresent(name -> sibling.put("content_encoding", name));
    addMetadata(read, sibling.putObject("metadata"));
    sibling.set("indexes", IndexEntries.of(read).tree());
    addLinks(read, sibling.putArray("links"));
    read.header("x-gramme-expires-in")
        .ifPresent(seconds -> sibling.put("expires_in", Long.parseLong(seconds)));
    addValue(read, sibling);
    return change;
  }

  private static ObjectNode change(String key) {
    return NodeSession.document("key", key).put("deleted", false);
  }

  /** A header has one char per byte. */
  private static String header(ObjectResponse read, String name) {
    byte[] bytes = read.header(name).orElse("").getBytes(StandardCharsets.ISO_8859_1);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static void addMetadata(ObjectResponse read, ObjectNode metadata) {
    for (String header : new TreeMap<>(read.headers()).keySet()) {
      if (!Attributes.isMeta(header)) continue;
      String name = header.substring(Attributes.META.length());
      metadata.put(
          INITIAL.matcher(name).replaceAll(letter -> letter.group().toUpperCase(Locale.ROOT)),
          header(read, header));
    }
  }

  private static void addLinks(ObjectResponse read, ArrayNode links) {
    LINK.matcher(header(read, "link"))
        .results()
        .forEach(
            link -> links.add(NodeSession.document("url", link.group(1), "tag", link.group(2))));
  }

  private static void addValue(ObjectResponse read, ObjectNode sibling) {
    String text = read.text();
    boolean isText =
        !sibling.has("content_encoding")
            && !BINARY.matcher(text).find()
            && Blob.utf8(text).equals(Blob.wrap(read.body()));
    if (!isText) {
      sibling.put("value_encoding", "base64");
      sibling.put("value", Base64.getEncoder().encodeToString(read.body()));
    } else if (JSON_TYPE.matcher(header(read, "content-type")).matches()
        && EmbeddedJson.accepts(text)) {
      sibling.put("value_encoding", "json").putRawValue("value", FeedPage.onOneLine(text));
    } else {
      sibling.put("value_encoding", "text").put("value", text);
    }
  }
}
