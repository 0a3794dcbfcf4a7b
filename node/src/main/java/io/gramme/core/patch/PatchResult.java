package io.gramme.core.patch;

import io.gramme.core.causality.Version;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import java.util.List;
import java.util.Optional;

/**
 * The result of a {@link Patch}.
 *
 * @param value the value afterwards; present only if the patch is done
 */
public record PatchResult(Status status, Optional<Value> value) {

  /** Messages contain the ordinal. */
  public enum Status {
    DONE,
    NO_VALUE,
    NOT_JSON,
    NOT_INTEGER,
    OVERFLOW,
    TOO_LARGE;

    PatchResult result() {
      return new PatchResult(this, Optional.empty());
    }
  }

  static PatchResult done(Value value) {
    return new PatchResult(Status.DONE, Optional.of(value));
  }

  /** Reads the reply of {@link PatchKind}. */
  public static PatchResult decode(Blob reply) {
    ByteReader in = ByteReader.of(reply.bytes());
    Status status = in.readEnum(Status.values());
    return status == Status.DONE ? done((Value) Version.readPayload(in)) : status.result();
  }

  /** The result with only the content type and the expiry of its value. */
  PatchResult withoutContent() {
    return new PatchResult(
        status, value.map(it -> new Value(it.contentType(), List.of(), Blob.EMPTY, it.expiry())));
  }

  Blob encoded() {
    return Blob.wrap(
        ByteWriter.bytesOf(out -> {
          out.writeEnum(status);
          value.ifPresent(it -> Version.writePayload(it, out));
        }));
  }
}
