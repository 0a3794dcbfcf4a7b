package io.gramme.client;

import java.io.ByteArrayOutputStream;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;

/**
 * Converts a private key in PKCS#1 or SEC1 to PKCS#8 (RFC 5208), the only format that Java reads.
 * PKCS#8 adds the algorithm and the curve, which are those of the public key.
 */
final class Pkcs8 {

  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;
  private static final byte[] VERSION = {0x02, 1, 0};

  /** From this value on, the first byte of a length counts the bytes that follow. */
  private static final int LONG_FORM = 0x80;

  private Pkcs8() {}

  static PKCS8EncodedKeySpec of(byte[] key, PublicKey certified) {
    return new PKCS8EncodedKeySpec(
        element(SEQUENCE, VERSION, algorithm(certified), element(OCTET_STRING, key)));
  }

  /** The first element in the sequence of a public key. Its length has one byte. */
  private static byte[] algorithm(PublicKey key) {
    byte[] encoded = key.getEncoded();
    int start = 2 + Math.max(0, Byte.toUnsignedInt(encoded[1]) - LONG_FORM);
    return Arrays.copyOfRange(encoded, start, start + 2 + Byte.toUnsignedInt(encoded[start + 1]));
  }

  private static byte[] element(int tag, byte[]... parts) {
    int size = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (size >= LONG_FORM) out.write(LONG_FORM + (size > 0xFF ? 2 : 1));
    if (size > 0xFF) out.write(size >> Byte.SIZE);
    out.write(size);
    for (byte[] each : parts) out.writeBytes(each);
    return out.toByteArray();
  }
}
