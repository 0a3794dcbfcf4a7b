package io.gramme.api.buckets;

import java.util.List;
import java.util.Map;

/**
 * The request of a client to change some properties.
 *
 * @param values JSON values by name; they are not checked yet, and can be null
 * @param warnings a sentence for each other part of the request that has no effect
 */
public record PropertyChange(Map<String, Object> values, List<String> warnings) {}
