package io.gramme.documents;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;

/**
 * Decides whether a stored value becomes a part of a JSON document, or a string in it. Reads, feeds
 * and the lists of the command line share this rule, so that a value has one form.
 *
 * <p>The limits are below those of common parsers: one value must not make a consumer reject a
 * whole page at every attempt.
 */
public final class EmbeddedJson {

  private static final int MAX_DEPTH = 100;
  private static final int MAX_DIGITS = 1_000;
  private static final int MAX_NAME_CHARACTERS = 50_000;

  /** A table of names would reject a value in which many hashes collide. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNumberLength(MAX_DIGITS)
                  .maxNameLength(MAX_NAME_CHARACTERS)
                  .build())
          .build();

  private EmbeddedJson() {}

  /** Whether a text is one JSON value within the limits. */
  public static boolean accepts(String text) {
    try (JsonParser parser = JSON.createParser(text)) {
      return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
    } catch (IOException e) {
      return false;
    }
  }
}
