package io.gramme.pb.field;

import com.google.protobuf.ByteString;
import io.gramme.core.causality.Context;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Converts between contexts and the fields {@code vclock} and {@code context}. */
public final class Contexts {

  private Contexts() {}

  /**
   * The context in a field; empty if the field is. The Base64 text of HTTP is valid too: it begins
   * with a letter, and the bytes begin with the number of their format.
   */
  public static Optional<Context> parse(ByteString field) throws RejectedException {
    if (field.isEmpty()) return Optional.empty();
    try {
      return Optional.of(
          field.byteAt(0) >= 'A'
              ? Context.decode(field.toString(StandardCharsets.ISO_8859_1))
              : Context.fromBytes(field.toByteArray()));
    } catch (MalformedBytesException e) {
      throw new RejectedException(
          "invalid context: "
              + e.getMessage()
              + "; read the key again and send the context of that response, or send none");
    }
  }

  /**
   * The field of a context. It names no node, because clients compare the bytes of a write's
   * response with those of the next read.
   */
  public static ByteString of(Context context) {
    return Bytes.of(Blob.wrap(context.withoutPreference().toBytes()));
  }
}
