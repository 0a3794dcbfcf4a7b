package io.gramme.pb.exchange;

import com.google.protobuf.ByteString;
import io.gramme.access.GrantScope;
import io.gramme.access.Permission;
import io.gramme.api.access.Requirement;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;

/** What the sender of a message needs, by the names in the message. They may be invalid. */
public final class Needs {

  private Needs() {}

  /**
   * Permissions on a bucket. An invalid name is no bucket, and needs a grant for the whole type.
   *
   * @param type empty for the type {@code default}
   */
  public static Requirement onBucket(
      ByteString type, ByteString bucket, Permission... permissions) {
    String typeName = typeName(type);
    boolean isValid =
        Bucket.isTypeName(typeName) && !bucket.isEmpty() && bucket.size() <= Bucket.MAX_NAME_BYTES;
    return Requirement.of(
        isValid
            ? GrantScope.of(new Bucket(typeName, Blob.wrap(bucket.toByteArray())))
            : GrantScope.ofType(typeName),
        permissions);
  }

  /**
   * Permissions on a bucket type.
   *
   * @param type empty for the type {@code default}
   */
  public static Requirement onType(ByteString type, Permission... permissions) {
    return Requirement.of(GrantScope.ofType(typeName(type)), permissions);
  }

  /** An error repeats the name, so a text that is too long for any name is cut. */
  private static String typeName(ByteString type) {
    if (type.isEmpty()) return Bucket.DEFAULT_TYPE;
    return type.substring(0, Math.min(type.size(), Bucket.MAX_NAME_BYTES + 1)).toStringUtf8();
  }
}
