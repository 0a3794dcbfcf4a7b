package io.gramme.http.exchange;

import io.gramme.core.model.Blob;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The query parameters of a request in their order. */
public record Query(List<Parameter> parameters) {

  /** A decoded parameter. */
  public record Parameter(String name, Blob bytes) {}

  public static final Query NONE = new Query(List.of());

  public Query {
    parameters = List.copyOf(parameters);
  }

  /**
   * Parses {@code a=b&c=d}. Empty parts are skipped. A name without {@code =} has an empty text.
   */
  public static Query parse(String raw) {
    if (raw.isEmpty()) return NONE;
    List<Parameter> parameters = new ArrayList<>();
    for (String part : raw.split("&")) {
      if (part.isEmpty()) continue;
      int equals = part.indexOf('=');
      String name = equals < 0 ? part : part.substring(0, equals);
      String text = equals < 0 ? "" : part.substring(equals + 1);
      parameters.add(new Parameter(Segment.decode(name).text(), Segment.decode(text).bytes()));
    }
    return new Query(parameters);
  }

  /** The text of the first parameter with this name. */
  public Optional<String> first(String name) {
    return bytes(name).map(Blob::text);
  }

  /** The bytes of the first parameter with this name. */
  public Optional<Blob> bytes(String name) {
    for (Parameter parameter : parameters) {
      if (parameter.name().equals(name)) return Optional.of(parameter.bytes());
    }
    return Optional.empty();
  }

  /** The bytes of a parameter in the URL form of Base64; none if its text is malformed. */
  public Optional<Blob> base64(String name) {
    try {
      return first(name).map(text -> Blob.wrap(Base64.getUrlDecoder().decode(text)));
    } catch (IllegalArgumentException malformed) {
      return Optional.of(Blob.EMPTY);
    }
  }

  /** Whether the first parameter with this name has this text. */
  public boolean has(String name, String text) {
    return first(name).filter(text::equals).isPresent();
  }
}
