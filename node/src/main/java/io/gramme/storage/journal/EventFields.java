package io.gramme.storage.journal;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The fields of an event in Pekko's LevelDB journal (PersistentMessage in MessageFormats.proto).
 * The methods throw {@link MalformedBytesException} if the bytes have another format.
 */
record EventFields(Blob bytes) {

  private static final int PAYLOAD = 1;
  private static final int PERSISTENCE_ID = 3;
  private static final int PAYLOAD_BYTES = 2;
  private static final int PAYLOAD_MANIFEST = 3;

  /** The name of the persistent actor. */
  Optional<String> actor() {
    return field(bytes, PERSISTENCE_ID).map(EventFields::text);
  }

  /** The manifest that the serializer has given the event. */
  Optional<String> manifest() {
    return ofPayload(PAYLOAD_MANIFEST).map(EventFields::text);
  }

  /** The serialized event. */
  Optional<Blob> payload() {
    return ofPayload(PAYLOAD_BYTES);
  }

  private Optional<Blob> ofPayload(int number) {
    return field(bytes, PAYLOAD).flatMap(payload -> field(payload, number));
  }

  private static String text(Blob field) {
    return new String(field.bytes(), StandardCharsets.UTF_8);
  }

  private static Optional<Blob> field(Blob message, int number) {
    ByteReader in = ByteReader.of(message.bytes());
    while (!in.isAtEnd()) {
      long tag = in.readVarLong();
      Optional<Blob> content = next(in, (int) (tag & 7));
      if (tag >>> 3 == number) return content;
    }
    return Optional.empty();
  }

  private static Optional<Blob> next(ByteReader in, int wireType) {
    switch (wireType) {
      case 0 -> in.readVarLong();
      case 1 -> in.readLong();
      case 2 -> {
        return Optional.of(in.readBlob());
      }
      case 5 -> in.readInt();
      default -> throw new MalformedBytesException("a field of the type " + wireType);
    }
    return Optional.empty();
  }
}
