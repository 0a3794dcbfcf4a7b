package io.gramme.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * The tokens of the keys that a client has written last. A request sends those of its key, and the
 * token of its response replaces exactly these. Concurrent requests therefore leave one token each,
 * until the next request joins them. Thread-safe.
 */
final class OwnWrites {

  /** The query parameter that asks for a token. */
  static final String PARAMETER = "token";

  static final int MAX_KEYS = 10_000;

  /** The tokens of one key must fit into a header. */
  static final int MAX_CHARACTERS = 32_000;

  private static final String SEPARATOR = ",";

  /** In the order of their last use. */
  private final Map<KeyLocation, List<String>> tokens = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Sends a request whose query asks for a token, as {@link RequestExecutor#send} does. A read of a
   * key without a token leaves none, so that reads displace no write.
   */
  Response send(RequestExecutor requests, KeyLocation location, PreparedRequest request) {
    List<String> sent = of(location);
    if (sent.isEmpty() && request.isRead()) return requests.send(location, request);
    Response response = requests.send(location, after(sent, request));
    Optional<String> token = response.header("x-gramme-token");
    if (token.isPresent()) replace(location, sent, token.get());
    return response;
  }

  private static PreparedRequest after(List<String> sent, PreparedRequest request) {
    if (sent.isEmpty()) return request;
    return request.with(new BasicHeader("X-Gramme-After", String.join(SEPARATOR, sent)));
  }

  synchronized List<String> of(KeyLocation location) {
    return tokens.getOrDefault(location, List.of());
  }

  synchronized void replace(KeyLocation location, List<String> sent, String token) {
    List<String> kept = new ArrayList<>(of(location));
    kept.removeIf(each -> sent.contains(each) || each.equals(token));
    kept.add(token);
    while (String.join(SEPARATOR, kept).length() > MAX_CHARACTERS) kept.remove(0);
    tokens.put(location, List.copyOf(kept));
    if (tokens.size() > MAX_KEYS) tokens.remove(tokens.keySet().iterator().next());
  }
}
