package io.gramme.platform.wire;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The formats of one protocol, by tag and by type of message. Thread-safe.
 *
 * @param <T> the type of tags
 * @param <M> the messages
 */
public final class FormatTable<T, M> {

  private final String subject;
  private final Map<T, Format<T, ? extends M>> byTag = new HashMap<>();
  private final Map<Class<?>, Format<T, ? extends M>> byType = new HashMap<>();

  /**
   * @param subject the word for a message in errors
   * @throws IllegalArgumentException if two formats have the same tag or type
   */
  public FormatTable(String subject, List<Format<T, ? extends M>> formats) {
    this.subject = subject;
    for (Format<T, ? extends M> format : formats) {
      if (byTag.put(format.tag(), format) != null)
        throw new IllegalArgumentException(subject + " '" + format.tag() + "' has two formats");
      if (byType.put(format.type(), format) != null)
        throw new IllegalArgumentException(format.type() + " has two formats");
    }
  }

  /**
   * The tag that a reader needs for the bytes of a message.
   *
   * @throws IllegalArgumentException if the message has no format
   */
  public T tagOf(M message) {
    return formatOf(message).tag();
  }

  /** Writes a message without its tag. */
  public void write(M message, ByteWriter out) {
    formatOf(message).write(message, out);
  }

  /**
   * Reads what {@link #write} wrote.
   *
   * @throws IllegalArgumentException if a later version sent the tag
   */
  public M read(T tag, ByteReader in) {
    Format<T, ? extends M> format = byTag.get(tag);
    if (format == null)
      throw new IllegalArgumentException(
          "%s '%s' is unknown to this version; check whether the peer was upgraded"
              .formatted(subject, tag));
    return format.reader().apply(in);
  }

  private Format<T, ? extends M> formatOf(M message) {
    Format<T, ? extends M> format = byType.get(message.getClass());
    if (format != null) return format;
    throw new IllegalArgumentException(message.getClass() + " does not leave its node");
  }
}
