package io.gramme.api.buckets;

import io.gramme.cluster.buckets.BucketProperties;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The request of a client to change some properties.
 *
 * @param values JSON values by name; they are not checked yet, and can be null
 * @param isCopy whether an import or a restore brings the values from another ring
 * @param isForced whether the client accepts the price of a {@link SiblingsSwitch}
 */
public record PropertyChange(Map<String, Object> values, boolean isCopy, boolean isForced) {

  /** Riak accepts these flags also as a text in any case, and as an integer. */
  private static final List<String> FLAGS_OF_RIAK =
      List.of(
          "allow_mult",
          "last_write_wins",
          "basic_quorum",
          "notfound_ok",
          BucketProperties.RIAK_CONSISTENT);

  public PropertyChange {
    values = new HashMap<>(values);
    for (String name : FLAGS_OF_RIAK) values.computeIfPresent(name, (key, value) -> asFlag(value));
  }

  public PropertyChange(Map<String, Object> values) {
    this(values, false, false);
  }

  /** This change as a part of an import or a restore, which has found no keys there. */
  public PropertyChange asCopy() {
    return new PropertyChange(values, true, true);
  }

  /** The boolean that a value states, or else the value. */
  private static Object asFlag(Object value) {
    if (value instanceof Integer number) return number > 0;
    return value instanceof String text && text.matches("(?i)true|false")
        ? Boolean.valueOf(text)
        : value;
  }
}
