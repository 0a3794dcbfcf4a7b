package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A page of the results of a {@link Query}.
 *
 * @param matches by term, then by key
 * @param continuation the position of the next page, which is valid on every node and at any time;
 *     empty for the last page. A full page has one, also if no result follows
 */
public record MatchPage(List<Match> matches, String continuation) {

  /** The highest number of results in a page. */
  public static final int MAX_MATCHES = 10_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Copies the list. */
  public MatchPage {
    matches = List.copyOf(matches);
  }

  /**
   * Parses a page in the JSON of a node.
   *
   * @throws MalformedAnswerException if it has no valid list of results
   */
  static MatchPage parse(Query query, byte[] document) {
    try {
      JsonNode page = JSON.readTree(document);
      if (!page.path("keys").isArray() && !page.path("results").isArray())
        throw new MalformedAnswerException("the response has no list of results");
      List<Match> matches = new ArrayList<>();
      for (JsonNode key : page.path("keys")) matches.add(query.match(Name.decode(key.asText())));
      for (JsonNode pair : page.path("results")) matches.add(match(pair));
      return new MatchPage(matches, page.path("continuation").asText(""));
    } catch (IOException | IllegalArgumentException e) {
      throw new MalformedAnswerException("invalid list of results: " + e.getMessage());
    }
  }

  private static Match match(JsonNode pair) {
    if (!pair.isObject() || pair.size() != 1)
      throw new IllegalArgumentException("a result is not one term with its key");
    Map.Entry<String, JsonNode> only = pair.properties().iterator().next();
    return new Match(
        Term.ofBytes(FormEncoding.decode(only.getKey())), Name.decode(only.getValue().asText()));
  }

  /** Rejects an invalid page size. */
  static void checkSize(int matches) {
    if (matches < 1 || matches > MAX_MATCHES)
      throw new IllegalArgumentException(
          "a page has 1 to " + MAX_MATCHES + " results, not " + matches);
  }

  /** Whether this is the last page. */
  public boolean isLast() {
    return continuation.isEmpty();
  }
}
