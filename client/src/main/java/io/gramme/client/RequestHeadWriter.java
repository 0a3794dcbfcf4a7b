package io.gramme.client;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.HttpMessageWriter;
import org.apache.hc.core5.http.io.SessionOutputBuffer;

/**
 * Writes the head of a request with one byte per char. The library's writer replaces the bytes 0x80
 * to 0x9F, which HTTP permits (RFC 9110 §5.5) and terms in UTF-8 contain.
 */
final class RequestHeadWriter implements HttpMessageWriter<ClassicHttpRequest> {

  private static final int USUAL_LENGTH = 256;
  private static final char DELETE = 0x7F;

  @Override
  public void write(ClassicHttpRequest request, SessionOutputBuffer buffer, OutputStream out)
      throws IOException {
    StringBuilder head = new StringBuilder(USUAL_LENGTH).append(request.getMethod()).append(' ');
    head.append(withoutControls(request.getPath())).append(" HTTP/1.1\r\n");
    for (Header header : request.getHeaders()) {
      head.append(withoutControls(header.getName())).append(": ");
      head.append(withoutControls(header.getValue())).append("\r\n");
    }
    buffer.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1), out);
  }

  /** A line break in a text must not begin another header. */
  private static String withoutControls(String text) {
    String safe = text;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' && c != '\t' || c == DELETE) safe = safe.replace(c, ' ');
    }
    return safe;
  }
}
