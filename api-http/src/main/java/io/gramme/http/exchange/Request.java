package io.gramme.http.exchange;

import io.gramme.core.model.Blob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A complete request.
 *
 * @param method the method in upper case
 * @param target the path and the query
 * @param headers the headers in their order
 * @param body the body; empty if there is none
 * @param client the client that waits for the response
 * @param fieldNames for a write of a batch, the field that stands for each header
 * @param queued for a write of a batch, the time since the batch has arrived
 */
public record Request(
    String method,
    RequestTarget target,
    List<Header> headers,
    Blob body,
    Client client,
    Map<String, String> fieldNames,
    Duration queued) {

  public Request {
    headers = List.copyOf(headers);
  }

  /** A request of a client that never disconnects. */
  public Request(String method, RequestTarget target, List<Header> headers, Blob body) {
    this(method, target, headers, body, Client.ALWAYS_CONNECTED);
  }

  /** A request that is no part of a batch. */
  public Request(
      String method, RequestTarget target, List<Header> headers, Blob body, Client client) {
    this(method, target, headers, body, client, Map.of(), Duration.ZERO);
  }

  /** Whether the request stands for one write of a batch. */
  public boolean isPartOfBatch() {
    return !fieldNames.isEmpty();
  }

  /** The name under which the client has sent a header, for an error text. */
  public String nameOf(String header) {
    return fieldNames.getOrDefault(header, header);
  }

  /** This request with another body. */
  public Request with(Blob newBody) {
    return new Request(method, target, headers, newBody, client, fieldNames, queued);
  }

  /** This request with another body and client. */
  public Request with(Blob newBody, Client newClient) {
    return new Request(method, target, headers, newBody, newClient, fieldNames, queued);
  }

  /** The first header with this name. */
  public Optional<String> header(String name) {
    for (Header header : headers) if (header.isNamed(name)) return Optional.of(header.text());
    return Optional.empty();
  }

  /** All header lines with this name. */
  public List<String> headerLines(String name) {
    List<String> lines = new ArrayList<>(2);
    for (Header header : headers) if (header.isNamed(name)) lines.add(header.text());
    return lines;
  }

  /** All lines of a list header, joined by commas. Empty if there is none. */
  public String headerList(String name) {
    List<String> lines = headerLines(name);
    return lines.size() == 1 ? lines.get(0) : String.join(", ", lines);
  }

  public Route route() {
    return target.route();
  }

  public Query query() {
    return target.query();
  }

  /** The media types that the client accepts. */
  public Accept accept() {
    return Accept.parse(headerList("Accept"));
  }

  /** Whether the content type is JSON. */
  public boolean isJson() {
    return hasMediaType(Response.JSON);
  }

  /** Whether the content type is this one, which is in lower case, with any parameters. */
  public boolean hasMediaType(String wanted) {
    String type = header("Content-Type").orElse("").toLowerCase(Locale.ROOT);
    int end = type.indexOf(';');
    return (end < 0 ? type : type.substring(0, end)).strip().equals(wanted);
  }

  /**
   * Whether the method is GET or HEAD. Both have the same response; the HTTP library drops the
   * body.
   */
  public boolean isRead() {
    return method.equals("GET") || method.equals("HEAD");
  }

  /** Whether the method is neither GET, HEAD nor OPTIONS. */
  public boolean isChange() {
    return !isRead() && !method.equals("OPTIONS");
  }
}
