package io.gramme.cluster.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority (CA) with its private key. It signs for nodes and users. */
public record Issuer(PrivateKey key, X509Certificate certificate) {

  private static final int SERIAL_BITS = 127;

  /** The first and the last moment at which a certificate is valid. */
  public record Validity(Instant from, Instant until) {}

  /** Creates a key on the curve P-256. */
  public static KeyPair newKeyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  /**
   * Creates a CA with a key on an elliptic curve. Equal arguments give the same bytes, so all nodes
   * of a ring make one and the same certificate.
   */
  public static Issuer selfSigned(KeyPair pair, String name, Validity validity)
      throws GeneralSecurityException {
    X500Principal subject = new X500Principal("CN=" + name);
    try {
      X509v3CertificateBuilder builder =
          builder(subject, BigInteger.ONE, subject, pair.getPublic(), validity)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
              .addExtension(
                  Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      ContentSigner signer =
          new RepeatableSignatures()
              .build(PrivateKeyFactory.createKey(pair.getPrivate().getEncoded()));
      return new Issuer(pair.getPrivate(), signed(builder, signer));
    } catch (IOException | OperatorCreationException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  /** Signs the certificate of a node or user. */
  public X509Certificate sign(CertificateSubject subject, PublicKey certified, Validity validity)
      throws GeneralSecurityException {
    try {
      X509v3CertificateBuilder builder =
          builder(
                  certificate.getSubjectX500Principal(),
                  new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0),
                  new X500Principal("CN=" + subject.name()),
                  certified,
                  validity)
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
              .addExtension(Extension.extendedKeyUsage, false, subject.kind().extendedUsage())
              .addExtension(Extension.subjectAlternativeName, false, subject.alternativeNames());
      return signed(builder, new JcaContentSignerBuilder(Pem.signatureOf(key)).build(key));
    } catch (IOException | OperatorCreationException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  private static X509v3CertificateBuilder builder(
      X500Principal issuer,
      BigInteger serial,
      X500Principal subject,
      PublicKey certified,
      Validity validity)
      throws GeneralSecurityException, IOException {
    Date from = Date.from(validity.from());
    Date until = Date.from(validity.until());
    return new JcaX509v3CertificateBuilder(issuer, serial, from, until, subject, certified)
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(certified));
  }

  private static X509Certificate signed(X509v3CertificateBuilder builder, ContentSigner signer)
      throws GeneralSecurityException {
    return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
  }

  /** Keeps the key out of logs. */
  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().getName();
  }

  /** ECDSA without random numbers (RFC 6979). */
  private static final class RepeatableSignatures extends BcContentSignerBuilder {

    RepeatableSignatures() {
      super(
          new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256),
          new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256));
    }

    @Override
    protected Signer createSigner(AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
      return new DSADigestSigner(
          new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
    }
  }
}
