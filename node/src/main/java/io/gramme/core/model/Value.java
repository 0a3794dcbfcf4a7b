package io.gramme.core.model;

import java.util.List;

/**
 * The bytes that a client stores, with their metadata.
 *
 * @param contentType media type exactly as the client sent it, with its parameters
 * @param attributes metadata that reads return unchanged and in order (user metadata, links, index
 *     entries and the content encoding)
 * @param data content, which the store never interprets
 * @param expiry time at which the value expires
 */
public record Value(String contentType, List<Attribute> attributes, Blob data, Expiry expiry)
    implements Payload {

  /** The objects of an attribute and its two texts. A value can have thousands of short ones. */
  private static final long ATTRIBUTE_BYTES = 112;

  /** A named text of a value. */
  public record Attribute(String name, String text) {}

  public Value {
    attributes = List.copyOf(attributes);
  }

  /** A value without expiry. */
  public Value(String contentType, List<Attribute> attributes, Blob data) {
    this(contentType, attributes, data, Expiry.NEVER);
  }

  /** A UTF-8 text without attributes. */
  public static Value text(String text) {
    return new Value("text/plain", List.of(), Blob.utf8(text));
  }

  /** The value with another expiry. */
  public Value expiring(Expiry other) {
    return expiry.equals(other) ? this : new Value(contentType, attributes, data, other);
  }

  @Override
  public long memoryBytes() {
    long bytes = data.size() + contentType.length();
    for (int i = 0; i < attributes.size(); i++) {
      Attribute each = attributes.get(i);
      bytes += ATTRIBUTE_BYTES + each.name().length() + each.text().length();
    }
    return bytes;
  }
}
