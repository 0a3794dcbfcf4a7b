package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A request that nodes reject.
 *
 * @param method the method; PUT with the body {@code x} unless {@code change} sets another one
 * @param change adds headers or a body
 * @param error a part of the response
 */
record InvalidRequest(
    String method,
    String path,
    UnaryOperator<HttpRequest.Builder> change,
    int status,
    String error) {

  private static final ObjectPath PAGE = ObjectPath.plain("pages", "index");
  private static final UnaryOperator<HttpRequest.Builder> TEXT = type("text/plain");
  private static final String NOT_A_QUORUM =
      " query parameter must be an integer or one of the following words:"
          + " 'one', 'quorum' or 'all'\n";

  /**
   * All cases. A user with the permissions {@code get} and {@code put} receives the same errors.
   */
  static Stream<InvalidRequest> all() {
    ObjectPath longKey = ObjectPath.plain("pages", "k".repeat(5 * 1024));
    Stream<InvalidRequest> forged =
        Stream.of("!!!", "AAAA", "a85hYGBgzGDKBVIcR4M2cgczH7HPYEpkzGNlsP==")
            .map(context ->
                put(
                    PAGE,
                    it -> TEXT.apply(it).header("X-Riak-Vclock", context),
                    400,
                    "read the key again"));
    return Stream.concat(
        forged,
        Stream.of(
            get(PAGE.with("r", "many").path(), 400, "r" + NOT_A_QUORUM),
            get(PAGE.with("r", 0).path(), 400, "r query parameter must be 1 or more\n"),
            get(PAGE.with("pr", -1).path(), 400, "pr query parameter must not be negative\n"),
            put(PAGE.with("w", "2x"), TEXT, 400, "w" + NOT_A_QUORUM),
            put(PAGE.with("w", 4), TEXT, 400, "w value invalid for bucket n value of 3\n"),
            get(PAGE.with("basic_quorum", "perhaps").path(), 400, "must be true or false\n"),
            get(PAGE.with("timeout", "soon").path(), 400, "Bad timeout value \"soon\"\n"),
            put(PAGE, type("nonsense"), 415, "\"nonsense\" is not a valid media type"),
            put(PAGE, it -> it, 400, "Missing Content-Type request header"),
            put(
                PAGE,
                it -> TEXT.apply(it).PUT(BodyPublishers.ofByteArray(new byte[(1 << 20) + 1])),
                413,
                "a value has at most 1048576 bytes\n"),
            put(longKey, TEXT, 400, "a key has at most 4096 bytes\n"),
            get(longKey.path(), 400, "a key has at most 4096 bytes\n"),
            get("/types/nothing/buckets/b/keys/k", 404, "Unknown bucket type: nothing"),
            get("/buckets/b/keys/never-written", 404, "not found\n"),
            get("/nonsense", 404, "no such resource\n"),
            get("/buckets/b/k/e/y", 404, "no such resource\n"),
            new InvalidRequest("DELETE", "/ping", HttpRequest.Builder::DELETE, 405, "")));
  }

  private static InvalidRequest get(String path, int status, String error) {
    return new InvalidRequest("GET", path, HttpRequest.Builder::GET, status, error);
  }

  private static InvalidRequest put(
      ObjectPath path, UnaryOperator<HttpRequest.Builder> change, int status, String error) {
    return new InvalidRequest("PUT", path.path(), change, status, error);
  }

  private static UnaryOperator<HttpRequest.Builder> type(String contentType) {
    return request -> request.header("Content-Type", contentType);
  }

  /** Sends the request and compares the response. */
  void check(StoreClient client) {
    HttpRequest.Builder request = client.request(path).PUT(BodyPublishers.ofString("x"));
    NodeResponse response = client.send(change.apply(request));
    assertThat(response.status()).as("%s: %s", this, response).isEqualTo(status);
    assertThat(response.body()).as("%s", this).contains(error);
  }

  @Override
  public String toString() {
    return method + " " + path.substring(0, Math.min(path.length(), 60)) + " -> " + status;
  }
}
