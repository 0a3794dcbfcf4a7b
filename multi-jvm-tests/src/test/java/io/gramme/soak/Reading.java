package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a client has read.
 *
 * @param context the context for a write; empty if the response has none
 */
record Reading(Content content, String context) {

  static final Reading NONE = new Reading(Content.NONE, "");

  static final String CONTEXT_HEADER = "X-Riak-Vclock";
  static final String MAP_COUNTER = "count_counter";
  static final String MAP_SET = "elements_set";

  /** The reading in a response; empty if the read failed. */
  static Optional<Reading> of(Key.Kind kind, Response response) {
    String context = response.header(CONTEXT_HEADER).orElse("");
    return switch (response.status()) {
      case 200 ->
          Optional.of(
              Buckets.isDataType(kind)
                  ? ofDataType(kind, response.json())
                  : new Reading(new Content(List.of(response.text()), 0), context));
      case 300 -> Optional.of(new Reading(siblings(response.json()), context));
      case 404 -> Optional.of(new Reading(Content.NONE, context));
      default -> Optional.empty();
    };
  }

  /** The content of a change in a page of a feed. */
  static Content ofChange(Key.Kind kind, JsonNode change) {
    if (change.path("deleted").asBoolean()) return Content.NONE;
    return Buckets.isDataType(kind) ? ofDataType(kind, change).content() : siblings(change);
  }

  private static Content siblings(JsonNode document) {
    List<String> values = new ArrayList<>();
    for (JsonNode sibling : document.path("siblings"))
      if (!sibling.path("deleted").asBoolean()) values.add(sibling.path("value").asText());
    return new Content(values, 0);
  }

  private static Reading ofDataType(Key.Kind kind, JsonNode document) {
    JsonNode value = document.path("value");
    List<String> values = new ArrayList<>();
    // The elements of a set, or the registers of a map.
    for (JsonNode each : value) if (each.isTextual()) values.add(each.asText());
    for (JsonNode each : value.path(MAP_SET)) values.add(each.asText());
    long count = (kind == Key.Kind.COUNTER ? value : value.path(MAP_COUNTER)).asLong();
    return new Reading(new Content(values, count), document.path("context").asText());
  }
}
