package io.gramme.http.connection;

import java.nio.charset.StandardCharsets;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;

/**
 * Writes small responses in the form in which the HTTP library sends them, without its stream.
 * Thread-safe.
 */
final class ResponseFormat {

  private static final String CONNECTION = "connection";
  private static final String LINE_END = "\r\n";

  /** The line of a header that takes long to create. */
  private record Line(Object header, String text) {}

  private final String server;

  /** The last date. All responses of a second have the same object. */
  private volatile Line date = new Line("", "");

  ResponseFormat(ServerSettings settings) {
    server = settings.getServerHeader().map(ResponseFormat::line).orElse("");
  }

  /** Whether a response is small, and permits another request on the connection. */
  static boolean isSmall(HttpResponse response) {
    return response.entity() instanceof HttpEntity.Strict && !closes(response);
  }

  /** Whether the connection closes after a response. */
  static boolean closes(HttpResponse response) {
    for (HttpHeader header : response.getHeaders()) if (header.is(CONNECTION)) return true;
    return false;
  }

  /**
   * The bytes of a response, to be written at once.
   *
   * @param isHead whether the client expects no body
   * @param isLast whether the connection closes after the response
   */
  byte[] bytes(HttpResponse response, boolean isHead, boolean isLast) {
    StringBuilder text = new StringBuilder(512);
    text.append("HTTP/1.1 ").append(response.status().intValue()).append(' ');
    text.append(response.status().reason()).append(LINE_END).append(server);
    for (HttpHeader header : response.getHeaders()) append(text, header);
    if (isLast) text.append("Connection: close\r\n");
    if (response.status().allowsEntity())
      text.append("Content-Length: ")
          .append(response.entity().getContentLengthOption().orElse(0))
          .append(LINE_END);
    byte[] head = text.append(LINE_END).toString().getBytes(StandardCharsets.ISO_8859_1);
    if (isHead || !(response.entity() instanceof HttpEntity.Strict whole)) return head;
    byte[] body = whole.getData().toArrayUnsafe();
    byte[] all = new byte[head.length + body.length];
    System.arraycopy(head, 0, all, 0, head.length);
    System.arraycopy(body, 0, all, head.length, body.length);
    return all;
  }

  private void append(StringBuilder text, HttpHeader header) {
    if (header.is("date")) text.append(dateLine(header));
    else if (!header.is(CONNECTION) && !header.is("content-length"))
      text.append(header.name()).append(": ").append(header.value()).append(LINE_END);
  }

  private String dateLine(HttpHeader header) {
    Line last = date;
    if (last.header() == header) return last.text();
    Line next = new Line(header, line(header));
    date = next;
    return next.text();
  }

  private static String line(HttpHeader header) {
    return header.name() + ": " + header.value() + LINE_END;
  }
}
