package io.gramme.cluster.access;

import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.util.Arrays;
import java.util.Optional;

/**
 * The part of the store to which a grant applies, or which a request needs.
 *
 * @param type a bucket type; empty for {@link #ANY}
 * @param bucket the name of a bucket, or the start of its name
 */
public record GrantScope(Extent extent, String type, Blob bucket) {

  /** The size of a scope, from the largest to the smallest. */
  public enum Extent {
    /** Everything, also requests that name no bucket. */
    ANY,
    /** A type and all its buckets. */
    TYPE,
    /** All buckets of a type whose names have a prefix. */
    PREFIX,
    /** One bucket. */
    BUCKET
  }

  public static final GrantScope ANY = new GrantScope(Extent.ANY, "", Blob.EMPTY);

  private static final String ANY_TEXT = "any";

  /** The scope of a bucket type. */
  public static GrantScope ofType(String type) {
    return new GrantScope(Extent.TYPE, type, Blob.EMPTY);
  }

  /** The scope of one bucket. */
  public static GrantScope of(Bucket bucket) {
    return new GrantScope(Extent.BUCKET, bucket.type(), bucket.name());
  }

  /**
   * Parses {@code any}, {@code TYPE}, {@code TYPE/BUCKET} or {@code TYPE/PREFIX*}; empty for any
   * other text. Names are encoded as in a path, and {@code %2A} is an asterisk of a name.
   */
  public static Optional<GrantScope> parse(String text) {
    if (text.equals(ANY_TEXT)) return Optional.of(ANY);
    int slash = text.indexOf('/');
    String type = PercentCode.decode(slash < 0 ? text : text.substring(0, slash)).text();
    if (!Bucket.isTypeName(type)) return Optional.empty();
    if (slash < 0) return Optional.of(ofType(type));
    String rest = text.substring(slash + 1);
    boolean isPrefix = rest.endsWith("*");
    String name = isPrefix ? rest.substring(0, rest.length() - 1) : rest;
    Blob bucket = PercentCode.decode(name);
    boolean isEncoded = name.indexOf('*') < 0 && name.indexOf('/') < 0;
    if (!isEncoded || bucket.size() > Bucket.MAX_NAME_BYTES) return Optional.empty();
    if (isPrefix) return Optional.of(new GrantScope(Extent.PREFIX, type, bucket));
    return bucket.size() == 0 ? Optional.empty() : Optional.of(of(new Bucket(type, bucket)));
  }

  /** Whether a grant on this scope applies to all of another scope. */
  public boolean covers(GrantScope other) {
    return switch (extent) {
      case ANY -> true;
      case TYPE -> type.equals(other.type);
      case PREFIX ->
          other.extent.compareTo(Extent.PREFIX) >= 0
              && type.equals(other.type)
              && startsWith(other.bucket, bucket);
      case BUCKET -> equals(other);
    };
  }

  /** The sentence for a scope whose type does not exist, without a full stop. */
  public String withoutType() {
    String sentence = "there is no type " + type;
    return extent == Extent.TYPE ? sentence + ". Did you mean default/" + type + "?" : sentence;
  }

  private static boolean startsWith(Blob name, Blob prefix) {
    return name.size() >= prefix.size()
        && Arrays.equals(name.bytes(), 0, prefix.size(), prefix.bytes(), 0, prefix.size());
  }

  /** The text that {@link #parse} reads. */
  @Override
  public String toString() {
    return switch (extent) {
      case ANY -> ANY_TEXT;
      case TYPE -> type;
      case PREFIX -> type + "/" + PercentCode.encode(bucket) + "*";
      case BUCKET -> type + "/" + PercentCode.encode(bucket);
    };
  }
}
