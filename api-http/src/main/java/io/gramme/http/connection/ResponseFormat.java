package io.gramme.http.connection;

import java.nio.charset.StandardCharsets;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.util.ByteString;

/**
 * Writes the responses of the {@link Acceptor}: health checks and refusals. Their connections have
 * no stream in which the HTTP library could write them.
 */
record ResponseFormat(ServerSettings settings) {

  private static final String CONNECTION = "connection";

  /** Whether the connection closes after a response. */
  static boolean closes(HttpResponse response) {
    return response.getHeader(CONNECTION).isPresent();
  }

  /**
   * The bytes of a small response.
   *
   * @param isHead whether the client expects no body
   * @param isLast whether the connection closes after the response
   */
  byte[] bytes(HttpResponse response, boolean isHead, boolean isLast) {
    StringBuilder text = new StringBuilder();
    text.append("HTTP/1.1 " + response.status().intValue() + " " + response.status().reason());
    settings.getServerHeader().ifPresent(server -> text.append(line(server)));
    for (HttpHeader header : response.getHeaders())
      if (!header.is(CONNECTION)) text.append(line(header));
    if (isLast) text.append("\r\nConnection: close");
    long length = response.entity().getContentLengthOption().orElseThrow();
    text.append("\r\nContent-Length: " + length + "\r\n\r\n");
    ByteString head = ByteString.fromString(text.toString(), StandardCharsets.ISO_8859_1);
    if (isHead) return head.toArray();
    return head.concat(((HttpEntity.Strict) response.entity()).getData()).toArray();
  }

  private static String line(HttpHeader header) {
    return "\r\n" + header.name() + ": " + header.value();
  }
}
