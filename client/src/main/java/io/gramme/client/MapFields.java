package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** The fields of a {@link RemoteMap}, as a read returned them. Immutable. */
public final class MapFields {

  private final JsonNode fields;
  private final Context context;
  private final long secondsLeft;

  MapFields(Optional<JsonNode> fields, Context context, long secondsLeft) {
    this.fields = fields.orElseGet(JsonNodeFactory.instance::objectNode);
    this.context = context;
    this.secondsLeft = secondsLeft;
  }

  /** The names of all fields with their types, such as {@code visits_counter}. */
  public Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    fields.fieldNames().forEachRemaining(names::add);
    return names;
  }

  /** The value of a counter; 0 if there is none. */
  public long counter(String name) {
    return fields.path(name + "_counter").bigIntegerValue().longValueExact();
  }

  /** The text of a register; empty if there is none. */
  public Optional<String> register(String name) {
    return Optional.ofNullable(fields.get(name + "_register")).map(JsonNode::asText);
  }

  /** Whether a flag is set. */
  public boolean flag(String name) {
    return fields.path(name + "_flag").asBoolean();
  }

  /** The elements of a set. */
  public Set<String> set(String name) {
    Set<String> elements = new LinkedHashSet<>();
    fields.path(name + "_set").forEach(element -> elements.add(element.asText()));
    return elements;
  }

  /** A map in this map. */
  public MapFields map(String name) {
    return new MapFields(Optional.ofNullable(fields.get(name + "_map")), context, secondsLeft);
  }

  /**
   * The time until the whole key expires, in whole seconds, rounded up. Empty if it does not
   * expire, or does not exist.
   */
  public Optional<Duration> expiresIn() {
    return DataTypeOperations.expiresIn(secondsLeft);
  }

  /** What the read has seen, for a later remove. */
  public Context context() {
    return context;
  }
}
