package io.gramme.cluster.tls;

import io.gramme.config.TextFile;
import io.gramme.core.model.Blob;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * A file with certificates or a private key in the format PEM (RFC 7468), as users save it. Its
 * methods throw an {@link IllegalArgumentException} with the file and the reason if it is invalid.
 *
 * <p>Certificates and keys in PKCS#8 must be read without Bouncy Castle, because each command reads
 * them. Its jars are signed, so no class archive contains them, and the first class takes 100 ms.
 *
 * @param file the file that contains the text
 * @param text the content of the file
 */
public record Pem(Path file, String text) {

  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String KEY = "PRIVATE KEY";
  private static final List<String> CERTIFICATES =
      List.of(CERTIFICATE, "X509 CERTIFICATE", "PKCS7");
  private static final List<String> KEYS = List.of(KEY, "RSA " + KEY, "EC " + KEY);
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");
  private static final String DAMAGED_KEY =
      "has a damaged key, or none of RSA, EdDSA or a named curve";
  private static final byte[] SAMPLE = {1, 2, 3};

  /** The first byte of a binary certificate. */
  private static final int SEQUENCE = 0x30;

  /** The label, the body, and the end if there is one. A block in a comment does not count. */
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?:^|(?<=-----))[\\h\uFEFF]*+-----BEGIN ([A-Z0-9 ]+)-----([^-]*+.*?)"
              + "(-----END \\1-----|(?=-----BEGIN )|\\z)",
          Pattern.MULTILINE | Pattern.DOTALL);

  /** Decodes the content of a file. Certificates can also be binary. */
  public static Pem of(Path file, Blob content) {
    byte[] bytes = content.bytes();
    boolean isBinary = bytes.length > 1 && bytes[0] == SEQUENCE && bytes[1] < 0;
    return new Pem(
        file,
        isBinary
            ? Library.text(CERTIFICATE, bytes)
            : new TextFile(file.toString(), content).textWithReplacements());
  }

  /** Returns the certificates, at least one. */
  public List<X509Certificate> certificates() {
    List<X509Certificate> all = new ArrayList<>();
    try {
      for (MatchResult block : blocks(CERTIFICATES::contains))
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(bytesOf(block)))
            .forEach(each -> all.add((X509Certificate) each));
    } catch (CertificateException e) {
      throw invalid("has a damaged certificate at position " + (all.size() + 1));
    }
    if (all.isEmpty()) throw lacks("certificate");
    return List.copyOf(all);
  }

  /** Returns the first private key. It can be in PKCS#8, PKCS#1 or SEC1. */
  public PrivateKey privateKey() {
    MatchResult block =
        blocks(label -> label.endsWith(KEY)).stream()
            .findFirst()
            .orElseThrow(() -> lacks("private key"));
    if (block.group().contains("ENCRYPTED"))
      throw invalid(
          "is encrypted with a password. Decrypt it: openssl pkey -in %s -out %s.new && mv %s.new %s"
              .formatted(file, file, file, file));
    String label = block.group(1);
    byte[] bytes = bytesOf(block);
    if (!KEYS.contains(label)) throw invalid("has no key in PKCS#8, PKCS#1 or SEC1, only " + label);
    return (label.equals(KEY) ? Optional.of(bytes) : Library.pkcs8(label, bytes))
        .flatMap(Pem::decoded)
        .orElseThrow(() -> invalid(DAMAGED_KEY));
  }

  private static Optional<PrivateKey> decoded(byte[] pkcs8) {
    for (String algorithm : ALGORITHMS) {
      try {
        return Optional.of(
            KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
      } catch (GeneralSecurityException e) {
        // The key may have the next algorithm.
      }
    }
    return Optional.empty();
  }

  /** Returns the private key, which must belong to the first certificate of another file. */
  public PrivateKey privateKeyOf(Pem chain) {
    PrivateKey key = privateKey();
    int index = chain.certificates().stream().map(it -> isPair(key, it)).toList().indexOf(true);
    if (index < 0) throw invalid("is not the key of " + chain.file.getFileName());
    if (index > 0)
      throw chain.invalid(
          "has its certificates in the wrong order: that of %s is at position %d, and must be first"
              .formatted(file.getFileName(), index + 1));
    return key;
  }

  /** The signature algorithm for a key. */
  static String signatureOf(PrivateKey key) {
    if (key instanceof EdECPrivateKey edwards) return edwards.getParams().getName();
    return key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
  }

  private static boolean isPair(PrivateKey key, X509Certificate certificate) {
    try {
      Signature signature = Signature.getInstance(signatureOf(key));
      signature.initSign(key);
      signature.update(SAMPLE);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update(SAMPLE);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private List<MatchResult> blocks(Predicate<String> label) {
    return BLOCK.matcher(text).results().filter(block -> label.test(block.group(1))).toList();
  }

  private byte[] bytesOf(MatchResult block) {
    String label = block.group(1);
    if (block.group(3).isEmpty()) throw invalid("is cut: it lacks -----END " + label + "-----");
    try {
      return Base64.getMimeDecoder().decode(block.group(2));
    } catch (IllegalArgumentException e) {
      throw invalid("has a damaged block " + label + ": it is not Base64");
    }
  }

  private IllegalArgumentException lacks(String what) {
    List<String> labels = blocks(any -> true).stream().map(it -> it.group(1)).distinct().toList();
    String others = labels.isEmpty() ? "" : ", only " + String.join(" and ", labels);
    return invalid("has no " + what + " in PEM format" + others);
  }

  private IllegalArgumentException invalid(String reason) {
    return new IllegalArgumentException(file + " " + reason);
  }

  /** Returns the text of a private key. */
  public static String textOf(PrivateKey key) {
    return Library.text(KEY, key.getEncoded());
  }

  /** Returns the text of certificates. */
  public static String textOf(List<X509Certificate> certificates) throws CertificateException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate each : certificates)
      text.append(Library.text(CERTIFICATE, each.getEncoded()));
    return text.toString();
  }

  /** Keeps keys out of logs. */
  @Override
  public String toString() {
    return file.toString();
  }

  /** The calls of Bouncy Castle, in a class that the JVM loads only when it is used. */
  private static final class Library {

    static String text(String label, byte[] bytes) {
      StringWriter text = new StringWriter();
      try (PemWriter writer = new PemWriter(text)) {
        writer.writeObject(new PemObject(label, bytes));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return text.toString();
    }

    /** Converts a key in PKCS#1 or SEC1; empty if it is damaged. */
    static Optional<byte[]> pkcs8(String label, byte[] key) {
      try (PEMParser parser = new PEMParser(new StringReader(text(label, key)))) {
        return Optional.of(((PEMKeyPair) parser.readObject()).getPrivateKeyInfo().getEncoded());
      } catch (IOException e) {
        return Optional.empty();
      }
    }
  }
}
