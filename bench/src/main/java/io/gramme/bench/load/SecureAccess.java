package io.gramme.bench.load;

import io.gramme.cluster.tls.Authorities;
import io.gramme.cluster.tls.Pem;
import io.gramme.config.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * The access to nodes that accept only https and known users.
 *
 * @param tls trusts the CA of the ring. The generator compares no host names, because it loads only
 *     nodes of this machine
 * @param authorization the value of the header {@code Authorization}
 */
record SecureAccess(SSLContext tls, String authorization) {

  /**
   * Reads the CA and the secret of a user.
   *
   * @throws IOException if a file is missing or invalid
   */
  static SecureAccess read(Path ca, String user, Path secret) throws IOException {
    try {
      String login = user + ":" + TextFile.read(secret).text().strip();
      String encoded = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
      Authorities trusted = new Authorities(Pem.of(ca, TextFile.read(ca).content()).certificates());
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, new TrustManager[] {trusted.trustManager()}, null);
      return new SecureAccess(tls, "Basic " + encoded);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    } catch (GeneralSecurityException e) {
      throw new IOException(ca + " contains no valid certificate: " + e.getMessage(), e);
    }
  }

  /** An engine for a new connection. */
  SSLEngine newEngine() {
    SSLEngine engine = tls.createSSLEngine();
    engine.setUseClientMode(true);
    return engine;
  }
}
