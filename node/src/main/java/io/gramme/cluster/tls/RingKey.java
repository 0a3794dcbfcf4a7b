package io.gramme.cluster.tls;

import com.google.common.hash.Hashing;
import io.gramme.cluster.access.Secret;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;

/**
 * The private key of a ring's CA, on the curve P-256. Every member has it, and signs its own
 * certificate with it. Each text in the form of a user's secret is a key.
 */
public final class RingKey {

  private static final ECNamedDomainParameters CURVE =
      ECNamedDomainParameters.lookup(SECObjectIdentifiers.secp256r1);

  /** The last date stands for "no expiry" (RFC 5280). */
  private static final Issuer.Validity ALWAYS =
      new Issuer.Validity(Instant.EPOCH, Instant.parse("9999-12-31T23:59:59Z"));

  private static final Duration YEAR = Duration.ofDays(365);
  private static final String MAC = "HmacSHA256";
  private static final int MAC_KEY_BYTES = 32;
  private static final int NAME_DIGITS = 16;

  private final String text;
  private final BigInteger scalar;
  private final Blob point;

  /**
   * @throws IllegalArgumentException if the text is no key
   */
  public RingKey(String text) {
    if (!Secret.isValid(text))
      throw new IllegalArgumentException("a ring key has 43 letters, digits, '-' and '_'");
    this.text = text;
    BigInteger number = new BigInteger(1, Base64.getUrlDecoder().decode(text));
    scalar = number.mod(CURVE.getN().subtract(BigInteger.ONE)).add(BigInteger.ONE);
    point = Blob.wrap(CURVE.getG().multiply(scalar).getEncoded(true));
  }

  public static RingKey create() {
    return new RingKey(Secret.create(new SecureRandom()));
  }

  /** The key itself. It gives full control of the ring. */
  public String text() {
    return text;
  }

  /** The public key in 33 bytes. */
  Blob point() {
    return point;
  }

  /** A public name, which the certificate of the CA has too. */
  public String name() {
    return Hashing.sha256().hashBytes(point.bytes()).toString().substring(0, NAME_DIGITS);
  }

  /** The CA. Its certificate has the same bytes at each node. */
  Issuer issuer() throws GeneralSecurityException {
    try {
      byte[] encoded =
          PrivateKeyInfoFactory.createPrivateKeyInfo(new ECPrivateKeyParameters(scalar, CURVE))
              .getEncoded();
      KeyPair pair =
          new KeyPair(
              publicKey(point),
              KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded)));
      return Issuer.selfSigned(pair, "Gramme ring " + name(), ALWAYS);
    } catch (IOException e) {
      throw new GeneralSecurityException(e);
    }
  }

  /** Signs a certificate. It is valid from a year ago until a year ahead, for wrong clocks. */
  public KeyWithChain certify(CertificateSubject subject, KeyPair pair, Instant now)
      throws GeneralSecurityException {
    var validity = new Issuer.Validity(now.minus(YEAR), now.plus(YEAR));
    return new KeyWithChain(
        pair.getPrivate(), List.of(issuer().sign(subject, pair.getPublic(), validity)));
  }

  /** Decodes a {@link #point}. */
  static PublicKey publicKey(Blob point) throws GeneralSecurityException {
    try {
      var key = new ECPublicKeyParameters(CURVE.getCurve().decodePoint(point.bytes()), CURVE);
      byte[] encoded = SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(key).getEncoded();
      return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
    } catch (IOException | IllegalArgumentException e) {
      throw new GeneralSecurityException(e);
    }
  }

  /** The proof that a holder of this key has made a token. */
  byte[] authenticate(byte[] token) {
    byte[] purpose = "gramme enrolment token".getBytes(StandardCharsets.US_ASCII);
    HKDFBytesGenerator derivation = new HKDFBytesGenerator(new SHA256Digest());
    derivation.init(new HKDFParameters(scalar.toByteArray(), null, purpose));
    byte[] key = new byte[MAC_KEY_BYTES];
    derivation.generateBytes(key, 0, key.length);
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(new SecretKeySpec(key, MAC));
      return mac.doFinal(token);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + MAC, e);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RingKey key && point.equals(key.point);
  }

  @Override
  public int hashCode() {
    return point.hashCode();
  }

  /** Keeps the key out of logs. */
  @Override
  public String toString() {
    return name();
  }
}
