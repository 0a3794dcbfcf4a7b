package io.gramme.core.model;

/**
 * The name under which a client stores a value.
 *
 * @param bucket bucket of the key
 * @param name 1 to {@link #MAX_NAME_BYTES} arbitrary bytes
 */
public record Key(Bucket bucket, Blob name) {

  public static final int MAX_NAME_BYTES = 4096;

  public Key {
    if (name.size() == 0 || name.size() > MAX_NAME_BYTES)
      throw new IllegalArgumentException(
          "a key has 1 to " + MAX_NAME_BYTES + " bytes, not " + name.size());
  }

  /** A key with UTF-8 names in a bucket of the default type. */
  public static Key of(String bucket, String name) {
    return new Key(Bucket.of(bucket), Blob.utf8(name));
  }

  /** The bucket type, bucket and key, separated by slashes, for logs and messages. */
  public String path() {
    return bucket.type() + "/" + bucket.name().text() + "/" + name.text();
  }
}
