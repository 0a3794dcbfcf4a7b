package io.gramme.pb.exchange;

import com.google.protobuf.ByteString;
import io.gramme.api.access.Requirement;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;

/** What the sender of a message needs, by the names in the message. They may be invalid. */
public final class Needs {

  private Needs() {}

  /**
   * Permissions on a bucket.
   *
   * @param type empty for the type {@code default}
   */
  public static Requirement onBucket(
      ByteString type, ByteString bucket, Permission... permissions) {
    Blob name = Blob.wrap(cut(bucket).toByteArray());
    return Requirement.of(Requirement.scopeOf(typeName(type), name), permissions);
  }

  /**
   * Permissions on a bucket type.
   *
   * @param type empty for the type {@code default}
   */
  public static Requirement onType(ByteString type, Permission... permissions) {
    return Requirement.of(GrantScope.ofType(typeName(type)), permissions);
  }

  private static String typeName(ByteString type) {
    return type.isEmpty() ? Bucket.DEFAULT_TYPE : cut(type).toStringUtf8();
  }

  /** An error repeats a name, so a text that is too long for any name is cut. It stays invalid. */
  private static ByteString cut(ByteString name) {
    return name.substring(0, Math.min(name.size(), Bucket.MAX_NAME_BYTES + 1));
  }
}
