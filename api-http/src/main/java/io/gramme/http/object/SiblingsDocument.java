package io.gramme.http.object;

import com.google.common.base.Utf8;
import io.gramme.api.keys.Revision;
import io.gramme.api.metadata.EscapedEntry;
import io.gramme.api.metadata.LinkText;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Response;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * All siblings of a key as one JSON document, for change feeds and clients that accept only JSON.
 *
 * @param path the path of the request
 * @param siblings the versions, at least one
 * @param context the context that covers all versions
 * @param nowMillis the time since 1970
 */
public record SiblingsDocument(
    BucketPath path, Siblings siblings, Context context, long nowMillis) {

  /** The field of a sibling with entries that only Protocol Buffers can show. */
  public static final String OMITS_ENTRIES = "omits_entries";

  private static final String CONTENT_ENCODING = "content_encoding";

  Body body() {
    return new Json(tree()).body();
  }

  /** The fields {@code context} and {@code siblings}. */
  public Map<String, Object> tree() {
    return tree(version -> Tag.of(version.dot()));
  }

  /** The fields of a consistent key. Its tag is its revision, because a read can change its dot. */
  public Map<String, Object> treeWithRevision() {
    Revision revision = Revision.of(siblings);
    Map<String, Object> document = tree(version -> revision.tag());
    document.put("revision", revision.number());
    return document;
  }

  private Map<String, Object> tree(Function<Version, Tag> tags) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("context", context.encoded());
    document.put(
        "siblings",
        siblings.versions().stream().map(version -> shown(version, tags.apply(version))).toList());
    return document;
  }

  private Map<String, Object> shown(Version version, Tag tag) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("vtag", tag.text());
    shown.put("last_modified", ShownState.modified(version.time().millis(), nowMillis).text());
    shown.put("deleted", version.isTombstone());
    if (version.payload() instanceof Value value) {
      shown.put("content_type", Representation.contentType(version));
      addAttributes(value, shown);
      Representation.secondsLeft(version, nowMillis)
          .ifPresent(seconds -> shown.put("expires_in", seconds));
      addData(value, shown);
    }
    return shown;
  }

  private void addAttributes(Value value, Map<String, Object> shown) {
    Map<String, String> metadata = new LinkedHashMap<>();
    Map<String, List<String>> indexes = new LinkedHashMap<>();
    List<Map<String, String>> links = new ArrayList<>();
    for (Attribute stored : value.attributes()) {
      Attribute attribute = EscapedEntry.shown(stored);
      String name = attribute.name();
      if (Attributes.isMeta(name)) {
        String field = name.substring(Attributes.META.length());
        metadata.merge(field, attribute.text(), (before, next) -> before + ", " + next);
      } else if (name.startsWith(Attributes.INDEX)) {
        String field = name.substring(Attributes.INDEX.length());
        String text = attribute.text();
        boolean isEscaped = !attribute.equals(stored);
        indexes
            .computeIfAbsent(field, none -> new ArrayList<>())
            .addAll(isEscaped ? List.of(text) : Attributes.terms(field, text));
      } else if (name.equals(Attributes.LINK)) {
        links.add(link(Links.shown(attribute.text(), path.form())));
      } else if (name.equals(Attributes.ENCODING)) {
        shown.put(CONTENT_ENCODING, attribute.text());
      } else if (EscapedEntry.of(attribute)
          .filter(it -> it.kind() != EscapedEntry.Kind.TYPE)
          .isPresent()) {
        shown.put(OMITS_ENTRIES, true);
      }
    }
    shown.put("metadata", metadata);
    shown.put("indexes", indexes);
    shown.put("links", links);
  }

  private static Map<String, String> link(String text) {
    LinkText link = new LinkText(text);
    return Map.of("url", link.path(), "tag", link.tag());
  }

  /**
   * Adds the value: JSON as a part of the document, other text as a string, and other bytes as
   * base64.
   */
  private static void addData(Value value, Map<String, Object> shown) {
    String text = value.data().text();
    boolean isText = !shown.containsKey(CONTENT_ENCODING) && isText(value.data().bytes());
    Optional<Object> json =
        isText && isJson(value.contentType()) ? Json.embedded(text) : Optional.empty();
    shown.put("value_encoding", json.isPresent() ? "json" : isText ? "text" : "base64");
    shown.put(
        "value",
        json.orElseGet(
            () -> isText ? text : Base64.getEncoder().encodeToString(value.data().bytes())));
  }

  /** UTF-8 without the characters for which JSON would need six. */
  private static boolean isText(byte[] bytes) {
    for (byte each : bytes)
      if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') return false;
    return Utf8.isWellFormed(bytes);
  }

  /** Whether values of a content type are JSON. */
  public static boolean isJson(String contentType) {
    int end = contentType.indexOf(';');
    String type = (end < 0 ? contentType : contentType.substring(0, end)).strip();
    return type.equalsIgnoreCase(Response.JSON) || type.toLowerCase(Locale.ROOT).endsWith("+json");
  }
}
