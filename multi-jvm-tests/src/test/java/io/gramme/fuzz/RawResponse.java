package io.gramme.fuzz;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A response. Each char of its headers is one byte.
 *
 * @param headerLines without the status line
 */
record RawResponse(int status, List<String> headerLines, byte[] body) {

  /** Parses a head, which ends with an empty line. */
  static RawResponse of(String head) {
    List<String> lines = List.of(head.split("\r\n"));
    int status = Integer.parseInt(lines.get(0).split(" ", 3)[1]);
    return new RawResponse(status, lines.subList(1, lines.size()), new byte[0]);
  }

  RawResponse with(byte[] body) {
    return new RawResponse(status, headerLines, body);
  }

  /** The value of a header. The case of the name is ignored. */
  Optional<String> header(String name) {
    String start = name.toLowerCase(Locale.ROOT) + ":";
    return headerLines.stream()
        .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(start))
        .map(line -> line.substring(start.length()).strip())
        .findFirst();
  }

  int contentLength() {
    return status == 204 ? 0 : header("Content-Length").map(Integer::parseInt).orElse(0);
  }
}
