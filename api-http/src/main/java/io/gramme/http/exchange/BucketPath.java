package io.gramme.http.exchange;

import io.gramme.core.model.Bucket;

/**
 * The path by which a client addresses a bucket. Links in the response use the same form.
 *
 * @param form the form of the path
 * @param type the bucket type; {@code default} if the path does not contain one
 * @param bucket the name of the bucket
 */
public record BucketPath(Form form, String type, Segment bucket) {

  /** The forms of a path, the newest first. */
  public enum Form {
    /** {@code /types/T/buckets/B}. */
    TYPED,
    /** {@code /buckets/B}. */
    PLAIN,
    /** {@code /riak/B}. */
    OLD
  }

  /** Whether the length of the bucket's name is valid. */
  public boolean hasValidName() {
    return !bucket.isEmpty() && bucket.bytes().size() <= Bucket.MAX_NAME_BYTES;
  }

  /** The bucket. Its type and name must be valid. */
  public Bucket toBucket() {
    return new Bucket(type, bucket.bytes());
  }

  /**
   * The path in a link to the bucket. It never contains the type, because Riak's clients expect the
   * form without it.
   */
  public String linkPath() {
    return (form == Form.OLD ? "/riak/" : "/buckets/") + bucket.encoded();
  }

  /** The path of a key. */
  public String of(String key) {
    return switch (form) {
      case TYPED -> "/types/" + type + "/buckets/" + bucket.encoded() + "/keys/" + key;
      case PLAIN -> "/buckets/" + bucket.encoded() + "/keys/" + key;
      case OLD -> "/riak/" + bucket.encoded() + "/" + key;
    };
  }
}
