package io.gramme.cli.session;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The path of a key, a bucket or a bucket type. All parts are percent-encoded.
 *
 * @param type the bucket type
 * @param bucket the bucket; empty for all buckets of the type
 * @param key the key; empty for the whole bucket
 */
public record ObjectPath(String type, String bucket, String key) {

  /** The parameter with which a query reads at least a quorum. */
  public static final String AT_LEAST_QUORUM = "quorum=true";

  /** The bucket type without {@code --type}. */
  public static final String DEFAULT_TYPE = "default";

  /**
   * Parses an argument.
   *
   * @param text {@code bucket} or {@code bucket/key}; the first slash separates them
   * @param isEncoded whether the text is percent-encoded
   * @throws IllegalArgumentException if {@code isEncoded} is true and the text is not encoded
   */
  public static ObjectPath parse(String text, String type, boolean isEncoded) {
    int slash = text.indexOf('/');
    String bucket = slash < 0 ? text : text.substring(0, slash);
    String key = slash < 0 ? "" : text.substring(slash + 1);
    return new ObjectPath(
        encoded(type, false), encoded(bucket, isEncoded), encoded(key, isEncoded));
  }

  /**
   * Parses the argument of a command that needs a key.
   *
   * @throws IllegalArgumentException if the text has no bucket or no key
   */
  public static ObjectPath ofKey(String text, String type, boolean isEncoded) {
    ObjectPath objectPath = parse(text, type, isEncoded);
    if (objectPath.bucket.isEmpty() || objectPath.key.isEmpty())
      throw new IllegalArgumentException("the command needs BUCKET/KEY, for example carts/ann");
    return objectPath;
  }

  /** Returns the path of the key. */
  public String keyPath() {
    return keysPath() + "/" + key;
  }

  /** Returns the path for operations on a key with a data type. */
  public String dataTypePath() {
    return bucketsPath() + "/" + bucket + "/datatypes/" + key;
  }

  /** Returns the path of the bucket's keys. */
  public String keysPath() {
    return bucketsPath() + "/" + bucket + "/keys";
  }

  /** Returns the path below which the bucket's indexes are. */
  public String indexesPath() {
    return bucketsPath() + "/" + bucket + "/index";
  }

  /** Returns the path of the query for all keys. */
  public String allKeysPath() {
    return indexesPath() + "/%24bucket/_";
  }

  /** Returns the path of the bucket's declared indexes. */
  public String declarationsPath() {
    return bucketsPath() + "/" + bucket + "/indexes";
  }

  /** Returns the path of batches. */
  public String batchPath() {
    return bucketsPath() + "/" + bucket + "/batch";
  }

  /** Returns the path of the bucket's change feed. */
  public String changesPath() {
    return bucketsPath() + "/" + bucket + "/changes";
  }

  /** Returns the path of the type's buckets. */
  public String bucketsPath() {
    return "/types/" + type + "/buckets";
  }

  /** Returns the path of the properties of the bucket, or of the type without a bucket. */
  public String propertiesPath() {
    return bucket.isEmpty() ? "/types/" + type + "/props" : bucketsPath() + "/" + bucket + "/props";
  }

  /** Returns the bucket and the key for messages. */
  @Override
  public String toString() {
    return key.isEmpty() ? bucket : bucket + "/" + key;
  }

  /**
   * Returns an argument as a part of a URL.
   *
   * @throws IllegalArgumentException if {@code isEncoded} is true and the text is not encoded
   */
  public static String encoded(String text, boolean isEncoded) {
    if (!isEncoded) return escaped(text);
    if (!text.matches("([A-Za-z0-9._~*+!$'(),:;=@-]|%[0-9A-Fa-f]{2})*"))
      throw new IllegalArgumentException(
          "'" + text + "' is not percent-encoded, for example a%20b or %FF");
    return text;
  }

  /** Escapes {@code .} and {@code ..} too, because HTTP libraries resolve them as directories. */
  private static String escaped(String text) {
    return text.equals(".") || text.equals("..")
        ? text.replace(".", "%2E")
        : URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
