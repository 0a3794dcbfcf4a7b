package io.gramme.cluster.tls;

import io.gramme.core.model.Blob;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An element in the binary format of keys (DER, ITU-T X.690).
 *
 * @param tag its type
 * @param content its bytes without type and length, at most 64 KiB
 */
record Der(int tag, Blob content) {

  static final int INTEGER = 0x02;
  static final int OCTET_STRING = 0x04;
  static final int SEQUENCE = 0x30;

  /** From this value on, the first byte of a length counts the bytes that follow. */
  private static final int LONG_FORM = 0x80;

  /** An element whose content is a series of encoded parts. */
  static Der of(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] each : parts) content.writeBytes(each);
    return new Der(tag, Blob.wrap(content.toByteArray()));
  }

  /** The elements in some bytes; none if one is incomplete or too long. */
  static List<Der> allIn(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    List<Der> all = new ArrayList<>();
    try {
      while (in.hasRemaining()) {
        int tag = Byte.toUnsignedInt(in.get());
        byte[] content = new byte[length(in)];
        in.get(content);
        all.add(new Der(tag, Blob.wrap(content)));
      }
      return all;
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      return List.of();
    }
  }

  private static int length(ByteBuffer in) {
    int first = Byte.toUnsignedInt(in.get());
    if (first < LONG_FORM) return first;
    if (first == LONG_FORM + 1) return Byte.toUnsignedInt(in.get());
    if (first == LONG_FORM + 2) return in.getChar();
    throw new IllegalArgumentException("an element is too long");
  }

  /** The bytes with type and length. */
  byte[] encoded() {
    int size = content.size();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (size >= LONG_FORM) out.write(LONG_FORM + (size > 0xFF ? 2 : 1));
    if (size > 0xFF) out.write(size >> Byte.SIZE);
    out.write(size);
    out.writeBytes(content.bytes());
    return out.toByteArray();
  }
}
