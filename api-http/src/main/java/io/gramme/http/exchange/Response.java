package io.gramme.http.exchange;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.documents.Documents;
import io.gramme.documents.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A response.
 *
 * @param status the status code
 * @param contentType the content type, sent unchanged; never empty
 * @param headers the headers, except the content type and those of the server
 * @param body the body; empty for 204 and 304
 */
public record Response(int status, String contentType, List<Header> headers, Body body) {

  public static final String TEXT = "text/plain";
  public static final String HTML = "text/html";
  public static final String JSON = "application/json";

  private static final String VARY = "Vary";
  private static final Response NOT_FOUND = text(404, "not found\n").because(ErrorReason.NOT_FOUND);

  public Response {
    headers = List.copyOf(headers);
  }

  public Response(int status, String contentType, List<Header> headers, Blob body) {
    this(status, contentType, headers, Body.of(body));
  }

  /** A plain text. */
  public static Response text(int status, String text) {
    return new Response(status, TEXT, List.of(), Blob.utf8(text));
  }

  /** A JSON document of maps, lists, texts, numbers and booleans. */
  public static Response json(int status, Object document) {
    return new Response(status, JSON, List.of(), new Json(document).body());
  }

  /** 200, with a document of {@code /admin} or {@code /internal}. */
  public static Response document(Object document) {
    return json(200, Documents.tree(document));
  }

  /** 204, without a body. */
  public static Response noContent(String contentType) {
    return new Response(204, contentType, List.of(), Blob.EMPTY);
  }

  /** 503 for a request that can succeed in a moment. */
  public static Response unavailable(ErrorReason reason, String sentence) {
    return text(503, sentence + "\n").with("Retry-After", "1").because(reason);
  }

  /** 503 for a request that a limit has prevented. */
  public static Response overloaded(String sentence) {
    return unavailable(ErrorReason.OVERLOADED, sentence);
  }

  /** 404 for a key without a value. */
  public static Response notFound() {
    return NOT_FOUND;
  }

  /** 503 for a request whose work has ended because its client has disconnected. */
  public static Response clientClosed() {
    return text(503, "the client has closed its side of the connection\n");
  }

  /** 404 for an unknown path. */
  public static Response noSuchResource() {
    return text(404, "no such resource\n").because(ErrorReason.UNKNOWN_ROUTE);
  }

  /**
   * The response to a method that a resource does not have: 204 for OPTIONS, which every resource
   * has; 405 for all others.
   *
   * @param allowed the methods of the resource, in the format of the Allow header
   */
  public static Response notAllowed(Request request, String allowed) {
    return switch (request.method()) {
      case "OPTIONS" -> noContent(TEXT).with("Allow", allowed);

      default ->
          text(405, request.method() + " is not allowed here; allowed: " + allowed + "\n")
              .with("Allow", allowed);
    };
  }

  /**
   * 406 for a client that accepts none of the available formats.
   *
   * @param header the request header with the client's preference
   * @param offers the available formats
   */
  public static Response notAcceptable(String header, String... offers) {
    Excerpt formats = new Excerpt(String.join(", ", offers));
    return text(406, header + " allows none of the available formats: " + formats + "\n");
  }

  /** Whether this response reports an error of the client or the server. */
  public boolean isProblem() {
    return Status.isClientError(status) || Status.isServerError(status);
  }

  /** The text of a header. */
  public Optional<String> header(String name) {
    for (Header header : headers) if (header.isNamed(name)) return Optional.of(header.text());
    return Optional.empty();
  }

  /** This response with one more header. */
  public Response with(String name, String text) {
    List<Header> more = new ArrayList<>(headers);
    more.add(new Header(name, text));
    return new Response(status, contentType, more, body);
  }

  /** This error with its reason for programs. */
  public Response because(ErrorReason reason) {
    return with(ErrorReason.HEADER, reason.text());
  }

  /**
   * This response as it is sent. Every error has a reason, so that no client reads its sentence.
   */
  public Response withAnyReason() {
    return isProblem() && header(ErrorReason.HEADER).isEmpty() ? because(ErrorReason.OTHER) : this;
  }

  /** This response with a header that replaces all others of its name. */
  public Response replacing(String name, String text) {
    return without(name).with(name, text);
  }

  /** This response without the headers of a name. */
  public Response without(String name) {
    List<Header> others = new ArrayList<>(headers);
    others.removeIf(header -> header.isNamed(name));
    return new Response(status, contentType, others, body);
  }

  /** This response with another status. */
  public Response withStatus(int other) {
    return new Response(other, contentType, headers, body);
  }

  /** This response with another body. */
  public Response withBody(Body other) {
    return new Response(status, contentType, headers, other);
  }

  /**
   * This response with {@code name} in its {@code Vary} header, for caches (RFC 9110, section
   * 12.5.5).
   */
  public Response varyingBy(String name) {
    if (variesBy(name)) return this;
    return replacing(VARY, header(VARY).map(before -> before + ", " + name).orElse(name));
  }

  boolean variesBy(String name) {
    for (String field : header(VARY).orElse("").split(","))
      if (field.strip().equalsIgnoreCase(name)) return true;
    return false;
  }

  /**
   * This response in a format that the client accepts. An error becomes JSON if the client accepts
   * only that, and a long body is compressed if the client accepts gzip.
   */
  public Response adaptedTo(Request request) {
    return new GzipEncoding(request).applyTo(inErrorFormatOf(request));
  }

  private Response inErrorFormatOf(Request request) {
    if (!isProblem() || !contentType.equals(TEXT)) return this;
    Response varying = varyingBy("Accept");
    if (!request.accept().acceptsOnlyJson()) return varying;
    Body document = new Json(Map.of("error", body.text().strip())).body();
    return new Response(status, JSON, varying.headers, document);
  }
}
