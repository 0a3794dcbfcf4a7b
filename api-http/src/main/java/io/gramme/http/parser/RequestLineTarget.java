package io.gramme.http.parser;

import io.gramme.http.exchange.RequestTarget;
import java.util.Optional;

/**
 * The target of a request line: {@code /path?query}, {@code http://host/path?query} or {@code *}.
 *
 * @param path the path with the query
 * @param authority the host and port, if the target contains them
 */
record RequestLineTarget(String path, Optional<String> authority) {

  private static final String SCHEME_END = "://";

  /** Parses a target of visible ASCII characters. */
  static RequestLineTarget parse(String raw) throws RejectedException {
    checkCharacters(raw);
    if (raw.startsWith("/") || raw.equals("*")) return new RequestLineTarget(raw, Optional.empty());
    int scheme = raw.indexOf(SCHEME_END);
    if (scheme < 0 || !isHttp(raw.substring(0, scheme)))
      throw new RejectedException(400, "a request target begins with a slash, or with http://");
    int from = scheme + SCHEME_END.length();
    int end = from;
    while (end < raw.length() && "/?".indexOf(raw.charAt(end)) < 0) end++;
    String path = raw.substring(end);
    return new RequestLineTarget(
        path.startsWith("/") ? path : "/" + path, Optional.of(raw.substring(from, end)));
  }

  private static boolean isHttp(String scheme) {
    return scheme.equalsIgnoreCase("http") || scheme.equalsIgnoreCase("https");
  }

  private static void checkCharacters(String raw) throws RejectedException {
    if (raw.indexOf('#') >= 0)
      throw new RejectedException(400, "a request target has no fragment; encode # as %23");
    for (int i = raw.indexOf('%'); i >= 0; i = raw.indexOf('%', i + 1))
      if (i + 2 >= raw.length() || !isHexDigit(raw.charAt(i + 1)) || !isHexDigit(raw.charAt(i + 2)))
        throw new RejectedException(400, "% in a request target begins two hex digits");
  }

  private static boolean isHexDigit(char c) {
    return Character.digit(c, 16) >= 0;
  }

  /** Rejects a request whose target and {@code Host} header name different hosts. */
  void checkHost(Optional<String> host) throws RejectedException {
    if (authority.isEmpty() || host.isEmpty() || authority.get().equalsIgnoreCase(host.get()))
      return;
    throw new RejectedException(400, "the request target and the Host header name different hosts");
  }

  /** The decoded path and query. */
  RequestTarget parsed() {
    return RequestTarget.parse(path).orElse(RequestTarget.NO_PATH);
  }
}
