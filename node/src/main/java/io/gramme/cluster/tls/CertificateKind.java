package io.gramme.cluster.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * What a certificate identifies. Its name there is a URI, for example {@code gramme:node:n1} or
 * {@code gramme:user:shop}.
 */
public enum CertificateKind {
  /** A node both opens and accepts connections. */
  NODE("node", List.of("serverAuth", "clientAuth")),
  USER("user", List.of("clientAuth"));

  private static final String SCHEME = "gramme:";

  /** The type of URIs among the subject alternative names. */
  private static final int URI = 6;

  private static final Map<String, String> USAGE_IDS =
      Map.of("serverAuth", "1.3.6.1.5.5.7.3.1", "clientAuth", "1.3.6.1.5.5.7.3.2");

  private static final String ANY_USAGE = "2.5.29.37.0";

  private final String label;
  private final List<String> usages;

  CertificateKind(String label, List<String> usages) {
    this.label = label;
    this.usages = usages;
  }

  /** The name of the kind in URIs, commands and files. */
  public String label() {
    return label;
  }

  ExtendedKeyUsage extendedUsage() {
    return new ExtendedKeyUsage(
        usages.stream()
            .map(usage -> KeyPurposeId.getInstance(new ASN1ObjectIdentifier(USAGE_IDS.get(usage))))
            .toArray(KeyPurposeId[]::new));
  }

  /** The URI of a node or user. */
  public String uri(String name) {
    return prefix() + name;
  }

  /** The id or user name in a URI; empty for any other text. */
  public Optional<String> nameIn(String uri) {
    return uri.startsWith(prefix())
        ? Optional.of(uri.substring(prefix().length()))
        : Optional.empty();
  }

  private String prefix() {
    return SCHEME + label + ":";
  }

  /** The extended key usages that a certificate lacks. Without a list of them, it permits all. */
  List<String> missingUsages(X509Certificate certificate) throws CertificateParsingException {
    List<String> permitted = certificate.getExtendedKeyUsage();
    return permitted == null || permitted.contains(ANY_USAGE)
        ? List.of()
        : usages.stream().filter(usage -> !permitted.contains(USAGE_IDS.get(usage))).toList();
  }

  /**
   * The URI {@code gramme:…} in a certificate; empty if it has none or several. This method does
   * not check the certificate.
   */
  public static Optional<String> uriIn(X509Certificate certificate) {
    try {
      List<String> own =
          Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of())
              .stream()
              .filter(name -> name.get(0).equals(URI))
              .map(name -> (String) name.get(1))
              .filter(name -> name.startsWith(SCHEME))
              .toList();
      return own.size() == 1 ? Optional.of(own.get(0)) : Optional.empty();
    } catch (CertificateParsingException e) {
      return Optional.empty();
    }
  }
}
