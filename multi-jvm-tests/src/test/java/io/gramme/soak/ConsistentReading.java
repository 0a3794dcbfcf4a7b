package io.gramme.soak;

import io.gramme.soak.history.Version;
import java.util.Optional;

/**
 * What a client has read from a consistent key.
 *
 * @param context the context for a write; empty if the response has none
 */
record ConsistentReading(Version version, String context) {

  static final ConsistentReading NONE = new ConsistentReading(Version.NONE, "");

  /** The reading in the response to a GET; empty if it failed, or has no valid revision. */
  static Optional<ConsistentReading> of(Response response) {
    String context = response.header(Reading.CONTEXT_HEADER).orElse("");
    return switch (response.status()) {
      case 200 ->
          revisionIn(response)
              .map(revision -> new Version(response.text(), revision))
              .map(version -> new ConsistentReading(version, context));
      case 404 -> Optional.of(new ConsistentReading(Version.NONE, context));
      default -> Optional.empty();
    };
  }

  /** The revision in a response; empty unless both of its headers state the same number. */
  static Optional<Long> revisionIn(Response response) {
    return response
        .header("X-Gramme-Revision")
        .filter(revision -> revision.matches("[1-9][0-9]{0,17}"))
        .filter(revision -> response.header("ETag").equals(Optional.of('"' + revision + '"')))
        .map(Long::valueOf);
  }
}
