package io.gramme.cluster.tls;

import io.gramme.core.model.Blob;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A private key in PKCS#8 (RFC 5208), the only format that Java reads. It is a key in PKCS#1 or
 * SEC1 with the name of its algorithm.
 */
record EncodedKey(Blob bytes) {

  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  /** The identifier rsaEncryption, without parameters (RFC 8017). */
  private static final String RSA = "06092a864886f70d0101010500";

  /** The identifier id-ecPublicKey (RFC 5480). The name of the curve follows it. */
  private static final String EC = "06072a8648ce3d0201";

  /** The tag of the curve in a key in SEC1 (RFC 5915). */
  private static final int CURVE = 0xA0;

  /** Converts an RSA key. */
  static EncodedKey ofPkcs1(byte[] key) {
    return of(Der.of(Der.SEQUENCE, HexFormat.of().parseHex(RSA)), key);
  }

  /** Converts a key on an elliptic curve. A damaged one stays without a curve, and is invalid. */
  static EncodedKey ofSec1(byte[] key) {
    byte[] curve =
        Der.allIn(key).stream()
            .flatMap(sequence -> Der.allIn(sequence.content().bytes()).stream())
            .filter(field -> field.tag() == CURVE)
            .map(field -> field.content().bytes())
            .findFirst()
            .orElse(new byte[0]);
    return of(Der.of(Der.SEQUENCE, HexFormat.of().parseHex(EC), curve), key);
  }

  private static EncodedKey of(Der algorithm, byte[] key) {
    byte[] version = Der.of(Der.INTEGER, new byte[] {0}).encoded();
    byte[] wrapped = Der.of(Der.OCTET_STRING, key).encoded();
    return new EncodedKey(
        Blob.wrap(Der.of(Der.SEQUENCE, version, algorithm.encoded(), wrapped).encoded()));
  }

  /** The key; empty if it is damaged, or of a kind that TLS in Java does not use. */
  Optional<PrivateKey> decoded() {
    return ALGORITHMS.stream().flatMap(algorithm -> as(algorithm).stream()).findFirst();
  }

  private Optional<PrivateKey> as(String algorithm) {
    try {
      return Optional.of(
          KeyFactory.getInstance(algorithm)
              .generatePrivate(new PKCS8EncodedKeySpec(bytes.bytes())));
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /** Keeps the key out of logs. */
  @Override
  public String toString() {
    return "EncodedKey";
  }
}
