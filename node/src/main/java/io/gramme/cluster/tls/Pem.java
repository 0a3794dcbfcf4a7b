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
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * A file with certificates or a private key in the format PEM (RFC 7468), as users save it. Its
 * methods throw an {@link IllegalArgumentException} with the file and the reason if it is invalid.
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

  /**
   * The library needs each boundary alone on its line, which a pasted or joined file can lack. A
   * beginning in a comment must stay there.
   */
  private static final Pattern BOUNDARY =
      Pattern.compile(
          "(?:(?:^|(?<=-----))[\\h\uFEFF]*+(?=-----BEGIN )|(?=-----END ))(-----[A-Z0-9 ]+-----)",
          Pattern.MULTILINE);

  /** Decodes the content of a file. Certificates can also be binary. */
  public static Pem of(Path file, Blob content) {
    byte[] bytes = content.bytes();
    boolean isBinary = bytes.length > 1 && bytes[0] == SEQUENCE && bytes[1] < 0;
    return new Pem(
        file,
        isBinary
            ? text(CERTIFICATE, bytes)
            : new TextFile(file.toString(), content).textWithReplacements());
  }

  /** Returns the certificates, at least one. */
  public List<X509Certificate> certificates() {
    List<X509Certificate> all = new ArrayList<>();
    try {
      for (PemObject block : blocks(CERTIFICATES::contains))
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(block.getContent()))
            .forEach(each -> all.add((X509Certificate) each));
    } catch (CertificateException e) {
      throw invalid("has a damaged certificate at position " + (all.size() + 1));
    }
    if (all.isEmpty()) throw lacks("certificate");
    return List.copyOf(all);
  }

  /** Returns the first private key. It can be in PKCS#8, PKCS#1 or SEC1. */
  public PrivateKey privateKey() {
    PemObject block =
        blocks(label -> label.endsWith(KEY)).stream()
            .findFirst()
            .orElseThrow(() -> lacks("private key"));
    if (block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty())
      throw invalid(
          "is encrypted with a password. Decrypt it: openssl pkey -in %s -out %s.new && mv %s.new %s"
              .formatted(file, file, file, file));
    String label = block.getType();
    byte[] bytes = block.getContent();
    if (!KEYS.contains(label)) throw invalid("has no key in PKCS#8, PKCS#1 or SEC1, only " + label);
    return (label.equals(KEY) ? Optional.of(bytes) : pkcs8(block))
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

  private List<PemObject> blocks(Predicate<String> label) {
    List<PemObject> blocks = new ArrayList<>();
    String lines = BOUNDARY.matcher(text).replaceAll("\n$1\n");
    try (PemReader reader = new PemReader(new StringReader(lines))) {
      for (PemObject each = reader.readPemObject(); each != null; each = reader.readPemObject())
        if (label.test(each.getType())) blocks.add(each);
    } catch (IOException | DecoderException e) {
      throw invalid("is cut or damaged: " + e.getMessage());
    }
    return blocks;
  }

  private IllegalArgumentException lacks(String what) {
    List<String> labels = blocks(any -> true).stream().map(PemObject::getType).distinct().toList();
    String others = labels.isEmpty() ? "" : ", only " + String.join(" and ", labels);
    return invalid("has no " + what + " in PEM format" + others);
  }

  private IllegalArgumentException invalid(String reason) {
    return new IllegalArgumentException(file + " " + reason);
  }

  /** Returns the text of a private key. */
  public static String textOf(PrivateKey key) {
    return text(KEY, key.getEncoded());
  }

  /** Returns the text of certificates. */
  public static String textOf(List<X509Certificate> certificates) throws CertificateException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate each : certificates) text.append(text(CERTIFICATE, each.getEncoded()));
    return text.toString();
  }

  /** Keeps keys out of logs. */
  @Override
  public String toString() {
    return file.toString();
  }

  private static String text(String label, byte[] bytes) {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(label, bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** Converts a key in PKCS#1 or SEC1; empty if it is damaged. */
  private static Optional<byte[]> pkcs8(PemObject key) {
    try (PEMParser parser =
        new PEMParser(new StringReader(text(key.getType(), key.getContent())))) {
      return Optional.of(((PEMKeyPair) parser.readObject()).getPrivateKeyInfo().getEncoded());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
