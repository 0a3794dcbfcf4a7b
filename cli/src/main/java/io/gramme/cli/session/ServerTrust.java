package io.gramme.cli.session;

import io.gramme.cli.terminal.PemFile;
import io.gramme.cluster.tls.Authorities;
import io.gramme.cluster.tls.CertificateKind;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Creates TLS contexts, which differ in the servers that they accept. */
public final class ServerTrust {

  private ServerTrust() {}

  /** Returns a context that trusts the CAs of the system. */
  static SSLContext ofSystem() {
    try {
      return SSLContext.getDefault();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }

  /** Returns a context that accepts certificates of some CAs for the host name of the server. */
  public static SSLContext ofAuthorities(Path file) {
    return context(managerFor(file));
  }

  /**
   * Returns a context that accepts one node only. It does not compare host names, because the name
   * in its certificate identifies a node.
   *
   * @param authorities the file with the trusted CAs
   * @param certificate the file with the certificate of the node
   */
  static SSLContext ofNode(Path authorities, PemFile certificate) {
    return context(
        new NodeTrust(
            managerFor(authorities), CertificateKind.uriIn(certificate.certificates().get(0))));
  }

  private static X509TrustManager managerFor(Path file) {
    try {
      return new Authorities(new PemFile(file).certificates()).trustManager();
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(file + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static SSLContext context(TrustManager manager) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {manager}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }
}
