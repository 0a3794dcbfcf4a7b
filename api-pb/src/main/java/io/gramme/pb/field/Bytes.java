package io.gramme.pb.field;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.gramme.core.model.Blob;

/** Converts between the bytes of messages and those of the store. */
public final class Bytes {

  private Bytes() {}

  /** A copy of a field, which does not keep its frame in memory. */
  public static Blob blob(ByteString field) {
    return Blob.wrap(field.toByteArray());
  }

  /** A field that shares the bytes. */
  public static ByteString of(Blob bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.bytes());
  }

  /** A field with a text in UTF-8. */
  public static ByteString of(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
