package io.gramme.service.overview;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The conditions that apply now, with the times at which they began.
 *
 * @param sinceMillis by condition, in milliseconds since 1970
 */
record ConditionTimes(Map<String, Long> sinceMillis) {

  static final ConditionTimes NONE = new ConditionTimes(Map.of());

  ConditionTimes {
    sinceMillis = Map.copyOf(sinceMillis);
  }

  /** Keeps the times of conditions that continue. */
  ConditionTimes next(Set<String> conditions, long nowMillis) {
    if (conditions.equals(sinceMillis.keySet())) return this;
    Map<String, Long> next = new HashMap<>();
    for (String each : conditions) next.put(each, sinceMillis.getOrDefault(each, nowMillis));
    return new ConditionTimes(next);
  }

  /** The time at which a condition began; 0 if it does not apply. */
  long since(String condition) {
    return sinceMillis.getOrDefault(condition, 0L);
  }
}
