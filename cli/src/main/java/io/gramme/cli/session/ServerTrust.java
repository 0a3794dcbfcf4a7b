package io.gramme.cli.session;

import io.gramme.cli.terminal.PemFile;
import io.gramme.cluster.tls.Authorities;
import io.gramme.cluster.tls.CertificateKind;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.cluster.tls.CertificateSubject;
import io.gramme.cluster.tls.Issuer;
import io.gramme.cluster.tls.KeyWithChain;
import io.gramme.cluster.tls.RingKeys;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.KeyManager;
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
    return ofAuthorities(file, Optional.empty());
  }

  /** The same, and it presents the certificate of a node to servers that accept its CA. */
  static SSLContext ofAuthorities(Path file, Optional<CertificatePaths> own) {
    return context(own.map(ServerTrust::keysOf), managerFor(file));
  }

  private static KeyManager keysOf(CertificatePaths files) {
    PemFile chain = new PemFile(files.certificate());
    try {
      return new KeyWithChain(new PemFile(files.key()).privateKeyOf(chain), chain.certificates())
          .manager();
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(files.key() + " cannot be used: " + e.getMessage(), e);
    }
  }

  /**
   * Returns a context that accepts each node with one of the ring keys in a file, at any address,
   * and presents a certificate of the operator.
   */
  static SSLContext ofRingKey(Path file) {
    RingKeys keys = RingKeys.read(file);
    try {
      KeyWithChain operator =
          keys.signing().certify(CertificateSubject.OPERATOR, Issuer.newKeyPair(), Instant.now());
      return context(
          Optional.of(operator.manager()),
          NodeTrust.ofAny(new Authorities(keys.authorities()).trustManager()));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(file + " cannot be used: " + e.getMessage(), e);
    }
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
        Optional.empty(),
        NodeTrust.of(
            managerFor(authorities), CertificateKind.uriIn(certificate.certificates().get(0))));
  }

  private static X509TrustManager managerFor(Path file) {
    try {
      return new Authorities(new PemFile(file).certificates()).trustManager();
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(file + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static SSLContext context(Optional<KeyManager> keys, TrustManager manager) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.stream().toArray(KeyManager[]::new), new TrustManager[] {manager}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }
}
