package io.gramme.http.parser;

import io.gramme.http.exchange.Request;

/**
 * The head of a request.
 *
 * @param request the request, without its body
 * @param protocol the version of HTTP
 * @param keepsAlive whether another request may follow on the connection
 * @param bodyBytes the length of the body; {@link #CHUNKED} if the length is unknown
 * @param awaitsContinue whether the client waits for "100 Continue" before it sends the body
 */
public record Head(
    Request request,
    Protocol protocol,
    boolean keepsAlive,
    long bodyBytes,
    boolean awaitsContinue) {

  /** The length of a chunked body. */
  static final long CHUNKED = -1;

  /** The supported versions of HTTP. */
  public enum Protocol {
    HTTP_1_0,
    HTTP_1_1
  }

  public boolean isChunked() {
    return bodyBytes == CHUNKED;
  }

  public boolean hasBody() {
    return bodyBytes != 0;
  }
}
