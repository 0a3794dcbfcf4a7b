package io.gramme.core.model;

import java.util.Comparator;

/**
 * A namespace for keys with common properties. Buckets of one type share the type's properties.
 *
 * @param type bucket type, {@link #DEFAULT_TYPE} if a request names none; 1 to 64 letters, digits,
 *     {@code _ - .}
 * @param name 1 to {@link #MAX_NAME_BYTES} arbitrary bytes
 */
public record Bucket(String type, Blob name) {

  public static final String DEFAULT_TYPE = "default";

  /** By type, and then by name. */
  public static final Comparator<Bucket> ORDER =
      Comparator.comparing(Bucket::type).thenComparing(Bucket::name);

  public static final int MAX_NAME_BYTES = 4096;

  public Bucket {
    if (!isTypeName(type))
      throw new IllegalArgumentException("'" + new Excerpt(type) + "' is not a bucket type's name");
    if (name.size() == 0 || name.size() > MAX_NAME_BYTES)
      throw new IllegalArgumentException(
          "a bucket's name has 1 to " + MAX_NAME_BYTES + " bytes, not " + name.size());
  }

  /** A bucket of the default type with a UTF-8 name. */
  public static Bucket of(String name) {
    return new Bucket(DEFAULT_TYPE, Blob.utf8(name));
  }

  /** Whether a text is valid as the name of a bucket type. The type need not exist. */
  public static boolean isTypeName(String type) {
    return NodeId.isValid(type);
  }
}
