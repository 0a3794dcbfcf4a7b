package io.gramme.cluster.tls;

import io.gramme.core.model.Host;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The host names and IP addresses among the alternative names of a certificate. */
public record CertifiedHosts(List<Host> all) {

  /** The types of DNS names and of IP addresses (RFC 5280). */
  private static final Set<Integer> TYPES = Set.of(2, 7);

  public static CertifiedHosts of(X509Certificate certificate) {
    try {
      return new CertifiedHosts(
          Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of())
              .stream()
              .filter(name -> TYPES.contains(name.get(0)))
              .map(name -> (String) name.get(1))
              .filter(CertificateSubject::canName)
              .map(Host::new)
              .toList());
    } catch (CertificateParsingException e) {
      return new CertifiedHosts(List.of());
    }
  }

  /** Whether clients accept the certificate at a host. A wildcard stands for one label. */
  boolean covers(Host host) {
    String wildcard = host.text().replaceFirst("^[^.]+\\.", "*.");
    return all.stream()
        .map(Host::text)
        .anyMatch(name -> name.equalsIgnoreCase(host.text()) || name.equalsIgnoreCase(wildcard));
  }
}
