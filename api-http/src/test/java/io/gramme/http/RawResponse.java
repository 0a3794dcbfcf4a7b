package io.gramme.http;

import java.util.List;
import java.util.Optional;

/** A response as the server sent it. Each char is one byte. */
public record RawResponse(int status, List<String> headerLines, String body) {

  /** The text of the only header with this name. */
  String header(String name) {
    return find(name).orElseThrow(() -> new AssertionError("no " + name + " in " + headerLines));
  }

  public Optional<String> find(String name) {
    String start = name.toLowerCase() + ":";
    return headerLines.stream()
        .filter(line -> line.toLowerCase().startsWith(start))
        .map(line -> line.substring(start.length()).strip())
        .findFirst();
  }
}
