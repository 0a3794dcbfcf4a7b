package io.gramme.cli.session;

import io.gramme.cluster.tls.CertificateKind;
import io.gramme.cluster.tls.IdentityTrust;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.X509TrustManager;

/** Accepts a server only if its certificate has the name of a node. */
final class NodeTrust extends IdentityTrust {

  private final X509TrustManager authorities;
  private final Predicate<String> isExpected;
  private final String expected;

  private NodeTrust(X509TrustManager authorities, Predicate<String> isExpected, String expected) {
    this.authorities = authorities;
    this.isExpected = isExpected;
    this.expected = expected;
  }

  /**
   * @param authorities checks signatures and validity
   * @param uri the name of the node; empty to accept no server
   */
  static NodeTrust of(X509TrustManager authorities, Optional<String> uri) {
    return new NodeTrust(authorities, name -> uri.equals(Optional.of(name)), uri.orElse("a node"));
  }

  static NodeTrust ofAny(X509TrustManager authorities) {
    return new NodeTrust(
        authorities, name -> CertificateKind.NODE.nameIn(name).isPresent(), "a node");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities.checkServerTrusted(chain, type);
    Optional<String> name = CertificateKind.uriIn(chain[0]);
    if (name.filter(isExpected).isEmpty())
      throw new CertificateException(
          "its certificate names " + name.orElse("no node") + ", not " + expected);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("the command line accepts no connections");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
