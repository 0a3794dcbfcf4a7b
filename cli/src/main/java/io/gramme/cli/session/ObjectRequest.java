package io.gramme.cli.session;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A request for a key, with bytes as its body.
 *
 * @param method the HTTP method
 * @param path the path with its query
 * @param headers the headers, in the order of sending
 * @param body the body; empty for none
 */
public record ObjectRequest(String method, String path, Map<String, String> headers, byte[] body) {

  private static final byte[] NO_BODY = {};

  public ObjectRequest {
    headers = new LinkedHashMap<>(headers);
  }

  public static ObjectRequest of(String method, String path) {
    return new ObjectRequest(method, path, Map.of(), NO_BODY);
  }

  /** Whether a second execution is harmless: the request is a read or a renewal. */
  boolean isRepeatable() {
    return method.equals("GET")
        || method.equals("HEAD")
        || method.equals("PATCH") && body.length == 0;
  }

  /** Returns a copy with one more header. */
  public ObjectRequest with(String name, String text) {
    Map<String, String> more = new LinkedHashMap<>(headers);
    more.put(name, text);
    return new ObjectRequest(method, path, more, body);
  }

  /** Returns a copy with this body. */
  public ObjectRequest with(byte[] bytes) {
    return new ObjectRequest(method, path, headers, bytes);
  }
}
