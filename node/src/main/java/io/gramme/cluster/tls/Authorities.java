package io.gramme.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The certificates of trusted CAs. */
public record Authorities(List<X509Certificate> certificates) {

  public Authorities {
    certificates = List.copyOf(certificates);
  }

  /** Creates a trust manager of the JDK, which also checks the host names of servers. */
  public X509TrustManager trustManager() throws GeneralSecurityException {
    KeyStore store = emptyStore();
    for (int i = 0; i < certificates.size(); i++)
      store.setCertificateEntry("ca" + i, certificates.get(i));
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  /** Creates a key store in memory. */
  static KeyStore emptyStore() throws GeneralSecurityException {
    // PKCS12 would encrypt and decrypt a key with 10,000 rounds of a hash, also in each command.
    KeyStore store = KeyStore.getInstance("JKS");
    try {
      store.load(null, null);
      return store;
    } catch (IOException e) {
      throw new GeneralSecurityException(e);
    }
  }
}
