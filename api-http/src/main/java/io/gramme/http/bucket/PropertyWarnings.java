package io.gramme.http.bucket;

import io.gramme.buckets.BucketProperties;
import io.gramme.buckets.IneffectiveProperty;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Warnings;
import io.gramme.model.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a change of properties that have no effect. Riak's clients need the status 204, so a
 * header and the log name them.
 *
 * @param sentences one for each part
 */
record PropertyWarnings(List<String> sentences) {

  private static final Logger LOG = LoggerFactory.getLogger(PropertyWarnings.class);
  private static final int MAX_LOG_CHARACTERS = 20_000;

  /** The fields of a document that a client has read. */
  private static final Set<String> FIELDS = Set.of("props", "keys");

  /**
   * The warnings for a request.
   *
   * @param fields the names in the outermost object of the body
   * @param change the values in its field {@code props}
   * @param after all properties of the bucket or type after the change
   */
  static PropertyWarnings of(
      Set<String> fields, Map<String, Object> change, BucketProperties after) {
    Stream<String> ineffective =
        IneffectiveProperty.among(change, after).stream().map(IneffectiveProperty::sentence);
    Stream<String> outside =
        fields.stream()
            .filter(name -> !FIELDS.contains(name))
            .map(name -> new Excerpt(name) + " has no effect: it stands outside of props");
    return new PropertyWarnings(Stream.concat(ineffective, outside).toList());
  }

  /**
   * Logs the warnings of a stored change, and adds them to its response.
   *
   * @param subject the bucket or type, in words
   */
  Response reportIn(Response response, String subject) {
    if (sentences.isEmpty() || response.isProblem()) return response;
    Warnings warnings = new Warnings(sentences);
    LOG.warn("Properties of {} stored: {}", subject, warnings.text(MAX_LOG_CHARACTERS));
    return warnings.addedTo(response);
  }
}
