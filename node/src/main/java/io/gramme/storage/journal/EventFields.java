package io.gramme.storage.journal;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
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
  private static final int SEQUENCE_NUMBER = 2;
  private static final int PERSISTENCE_ID = 3;
  private static final int WRITER = 13;
  private static final int PAYLOAD_SERIALIZER = 1;
  private static final int PAYLOAD_BYTES = 2;
  private static final int PAYLOAD_MANIFEST = 3;

  /** The identifier of the serializer of control messages. */
  private static final int JACKSON_CBOR = 33;

  /** The fields of an event in CBOR, with a writer of its own. */
  static EventFields of(String actor, long number, JournalEvents.Event event) {
    ByteWriter payload = ByteWriter.growing(event.bytes().size());
    payload.writeVarLong(PAYLOAD_SERIALIZER << 3).writeVarLong(JACKSON_CBOR);
    write(payload, PAYLOAD_BYTES, event.bytes());
    write(payload, PAYLOAD_MANIFEST, Blob.utf8(event.manifest()));
    ByteWriter out = ByteWriter.growing(event.bytes().size());
    write(out, PAYLOAD, Blob.wrap(payload.toByteArray()));
    out.writeVarLong(SEQUENCE_NUMBER << 3).writeVarLong(number);
    write(out, PERSISTENCE_ID, Blob.utf8(actor));
    write(out, WRITER, Blob.utf8("restore-" + number));
    return new EventFields(Blob.wrap(out.toByteArray()));
  }

  private static void write(ByteWriter out, int number, Blob content) {
    out.writeVarLong(number << 3 | 2).writeBlob(content);
  }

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
