package io.gramme.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Objects;

/**
 * The response of a node to a request of the drill.
 *
 * @param status 0 if the node does not respond
 * @param context the causal context; empty without one
 */
record Response(int status, String context, String body) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_MILLIS = 70_000;

  /** Reads as the operator of a host. */
  static Response get(Host host, String path) {
    return of(Caller.operatorOf(host), "GET", host, path, Map.of(), "");
  }

  /** Reads a document, which the node must return. */
  static JsonNode document(Host host, String path) {
    Response response = get(host, path);
    Fault.require(response.status == 200, "%s%s returns %s", host.address(), path, response);
    return response.tree();
  }

  static Response of(
      Caller caller,
      String method,
      Host host,
      String path,
      Map<String, String> headers,
      String body) {
    try {
      HttpURLConnection http = caller.open(host.address(), path);
      http.setRequestMethod(method);
      http.setReadTimeout(TIMEOUT_MILLIS);
      http.setRequestProperty("Accept", "application/json");
      headers.forEach(http::setRequestProperty);
      if (!body.isEmpty()) {
        http.setRequestProperty("Content-Type", "application/json");
        http.setDoOutput(true);
        http.getOutputStream().write(body.getBytes(UTF_8));
      }
      int status = http.getResponseCode();
      try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
        return new Response(
            status,
            Objects.toString(http.getHeaderField("X-Riak-Vclock"), ""),
            in == null ? "" : new String(in.readAllBytes(), UTF_8));
      }
    } catch (IOException e) {
      return new Response(0, "", e.toString());
    }
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new Fault("this is not JSON: %.300s", json);
    }
  }

  JsonNode tree() {
    return parse(body);
  }

  boolean isDone() {
    return status >= 200 && status <= 300;
  }

  @Override
  public String toString() {
    return "%d %.300s".formatted(status, body.strip());
  }
}
