package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of a bucket's keys.
 *
 * @param keys in no particular order
 * @param continuation the position of the next page; empty for the last page
 * @param isComplete false if a partition had no verified replica, so that keys may be missing
 */
public record KeyPage(List<Name> keys, String continuation, boolean isComplete) {

  /** The highest number of keys in a page. */
  public static final int MAX_KEYS = 10_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Copies the list. */
  public KeyPage {
    keys = List.copyOf(keys);
  }

  /**
   * Parses a page in the JSON of a node.
   *
   * @throws MalformedAnswerException if it has no valid list of keys
   */
  static KeyPage parse(byte[] document) {
    try {
      JsonNode page = JSON.readTree(document);
      if (page == null || !page.path("keys").isArray())
        throw new MalformedAnswerException("the response has no list of keys");
      List<Name> keys = new ArrayList<>();
      for (JsonNode each : page.path("keys")) keys.add(Name.decode(each.asText()));
      return new KeyPage(
          keys, page.path("continuation").asText(""), page.path("complete").asBoolean(true));
    } catch (IOException | IllegalArgumentException e) {
      throw new MalformedAnswerException("invalid list of keys: " + e.getMessage());
    }
  }

  /** Rejects an invalid page size. */
  static void checkSize(int keys) {
    if (keys < 1 || keys > MAX_KEYS)
      throw new IllegalArgumentException("a page has 1 to " + MAX_KEYS + " keys, not " + keys);
  }

  /** Whether this is the last page. */
  public boolean isLast() {
    return continuation.isEmpty();
  }
}
