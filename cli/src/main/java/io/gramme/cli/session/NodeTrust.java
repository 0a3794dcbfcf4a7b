package io.gramme.cli.session;

import io.gramme.cluster.tls.CertificateKind;
import io.gramme.cluster.tls.IdentityTrust;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/** Accepts a server only if its certificate has the name of one node. */
final class NodeTrust extends IdentityTrust {

  private final X509TrustManager authorities;
  private final Optional<String> uri;

  /**
   * @param authorities checks signatures and validity
   * @param uri the name of the node; empty to accept no server
   */
  NodeTrust(X509TrustManager authorities, Optional<String> uri) {
    this.authorities = authorities;
    this.uri = uri;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities.checkServerTrusted(chain, type);
    Optional<String> name = CertificateKind.uriIn(chain[0]);
    if (uri.isEmpty() || !name.equals(uri))
      throw new CertificateException(
          "its certificate names " + name.orElse("no node") + ", not " + uri.orElse("a node"));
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
