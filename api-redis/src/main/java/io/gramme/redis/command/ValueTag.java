package io.gramme.redis.command;

import com.google.common.primitives.Longs;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A time that the port keeps in the user metadata of a value, where earlier versions, exports and
 * mirrors preserve it. Its text is the milliseconds since 1970.
 */
public enum ValueTag {
  /**
   * The expiry that the bucket has given. Any other expiry voids the tag, whichever port sets it.
   */
  DEFAULT_EXPIRY("Gramme-Default-Expiry"),

  /** The time until which writes wait for a {@code RENAME}. */
  HELD_UNTIL("Gramme-Held-Until");

  private final String attribute;

  ValueTag(String name) {
    attribute = Attributes.META + name;
  }

  /** The time in a value; 0 without one. */
  public long in(Value value) {
    for (Value.Attribute each : value.attributes())
      if (each.name().equalsIgnoreCase(attribute))
        return Objects.requireNonNullElse(Longs.tryParse(each.text()), 0L);
    return 0;
  }

  /** The value with another time; 0 removes the tag. */
  public Value set(Value value, long millis) {
    if (in(value) == millis) return value;
    List<Value.Attribute> attributes = new ArrayList<>(value.attributes());
    attributes.removeIf(it -> it.name().equalsIgnoreCase(attribute));
    if (millis > 0) attributes.add(new Value.Attribute(attribute, Long.toString(millis)));
    return new Value(value.contentType(), attributes, value.data(), value.expiry());
  }
}
