package io.gramme.platform.wire;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.pekko.serialization.ByteBufferSerializer;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Writes the messages of one protocol directly into the transport's buffer.
 *
 * <p>Each protocol has a subclass, which lists a {@link Format} for each message. Its letter is the
 * manifest. The transport owns the buffer's byte order, so the serializer does not change it.
 * Thread-safe.
 */
public abstract class BinarySerializer extends SerializerWithStringManifest
    implements ByteBufferSerializer {

  private final int identifier;
  private final FormatTable<String, WireMessage> formats;

  protected BinarySerializer(int identifier, List<Format<String, ? extends WireMessage>> formats) {
    this.identifier = identifier;
    this.formats = new FormatTable<>("message", formats);
  }

  @Override
  public final int identifier() {
    return identifier;
  }

  @Override
  public final String manifest(Object message) {
    return formats.tagOf((WireMessage) message);
  }

  @Override
  public final void toBinary(Object message, ByteBuffer buffer) {
    formats.write((WireMessage) message, ByteWriter.into(buffer));
  }

  @Override
  public final byte[] toBinary(Object message) {
    return ByteWriter.bytesOf(out -> formats.write((WireMessage) message, out));
  }

  @Override
  public final Object fromBinary(ByteBuffer buffer, String letter) {
    return formats.read(letter, ByteReader.of(buffer));
  }

  @Override
  public final Object fromBinary(byte[] bytes, String letter) {
    return formats.read(letter, ByteReader.of(bytes));
  }
}
