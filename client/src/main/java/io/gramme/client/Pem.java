package io.gramme.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads certificates and private keys from PEM files (RFC 7468). */
final class Pem {

  private static final String PKCS8 = "PRIVATE KEY";
  private static final List<String> KEYS = List.of(PKCS8, "RSA PRIVATE KEY", "EC PRIVATE KEY");

  /** The label, the body, and the end if there is one. A block in a comment does not count. */
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?:^|(?<=-----))[\\h\uFEFF]*+-----BEGIN ([A-Z0-9 ]+)-----([^-]*+.*?)"
              + "(-----END \\1-----|(?=-----BEGIN )|\\z)",
          Pattern.MULTILINE | Pattern.DOTALL);

  /** A signature algorithm for each kind of key. */
  private static final Map<String, String> SIGNATURES =
      Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA", "EdDSA");

  private static final byte[] SAMPLE = {1, 2, 3};

  private Pem() {}

  /** The certificates in a file, at least one. */
  static List<X509Certificate> certificates(Path file) throws IOException {
    List<X509Certificate> all = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (MatchResult block : blocks(file, "CERTIFICATE"::equals))
        all.add(
            (X509Certificate)
                factory.generateCertificate(new ByteArrayInputStream(bytesOf(file, block))));
    } catch (CertificateException e) {
      throw new IOException(file + " has a damaged certificate at position " + (all.size() + 1), e);
    }
    if (all.isEmpty())
      throw new IOException(file + " has no certificate in PEM (-----BEGIN CERTIFICATE-----)");
    return all;
  }

  /** The private key in a file, which must belong to the first certificate of a chain. */
  static PrivateKey key(Path file, List<X509Certificate> chain) throws IOException {
    MatchResult block = keyBlock(file);
    byte[] bytes = bytesOf(file, block);
    for (int i = 0; i < chain.size(); i++) {
      PublicKey certified = chain.get(i).getPublicKey();
      boolean isPkcs8 = block.group(1).equals(PKCS8);
      Optional<PrivateKey> key =
          keyOf(certified, isPkcs8 ? new PKCS8EncodedKeySpec(bytes) : Pkcs8.of(bytes, certified));
      if (key.isEmpty()) continue;
      if (i == 0) return key.get();
      throw new IOException(
          "the chain has the wrong order: the certificate of %s is at position %d, and must be first"
              .formatted(file, i + 1));
    }
    throw new IOException(file + " does not match its certificate, or is damaged");
  }

  private static MatchResult keyBlock(Path file) throws IOException {
    List<MatchResult> blocks = blocks(file, label -> label.endsWith(PKCS8));
    if (!blocks.isEmpty() && blocks.get(0).group().contains("ENCRYPTED"))
      throw new IOException(
          "%s is encrypted with a password. Decrypt it: openssl pkey -in %s -out NEW"
              .formatted(file, file));
    if (blocks.isEmpty() || !KEYS.contains(blocks.get(0).group(1)))
      throw new IOException(file + " has no private key in PEM: PKCS#8, PKCS#1 or SEC1");
    return blocks.get(0);
  }

  private static List<MatchResult> blocks(Path file, Predicate<String> label) throws IOException {
    return BLOCK
        .matcher(TextFile.withReplacements(file))
        .results()
        .filter(block -> label.test(block.group(1)))
        .toList();
  }

  private static byte[] bytesOf(Path file, MatchResult block) throws IOException {
    String label = block.group(1);
    if (block.group(3).isEmpty())
      throw new IOException(file + " is cut: it lacks -----END " + label + "-----");
    try {
      return Base64.getMimeDecoder().decode(block.group(2));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " has a damaged block " + label + ": it is not Base64", e);
    }
  }

  /** The decoded key; empty if it does not belong to the public key. */
  private static Optional<PrivateKey> keyOf(PublicKey certified, PKCS8EncodedKeySpec encoded) {
    try {
      PrivateKey key = KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(encoded);
      return isPair(key, certified) ? Optional.of(key) : Optional.empty();
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  private static boolean isPair(PrivateKey key, PublicKey certified)
      throws GeneralSecurityException {
    String algorithm = SIGNATURES.get(certified.getAlgorithm());
    if (algorithm == null) return true;
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(SAMPLE);
    byte[] signed = signature.sign();
    signature.initVerify(certified);
    signature.update(SAMPLE);
    return signature.verify(signed);
  }
}
