package io.gramme.http.parser;

/**
 * The limits of a request head.
 *
 * @param headBytes the maximum size of the request line and all headers together
 * @param targetBytes the maximum size of the request target
 * @param headers the maximum number of header lines
 * @param nameBytes the maximum size of a header name
 * @param valueBytes the maximum size of a header value
 */
public record HeadLimits(
    int headBytes, int targetBytes, int headers, int nameBytes, int valueBytes) {

  public HeadLimits {
    if (headBytes < 1) throw new IllegalArgumentException("max-head-bytes below 1");
  }
}
