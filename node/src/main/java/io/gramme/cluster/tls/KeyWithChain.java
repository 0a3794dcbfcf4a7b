package io.gramme.cluster.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;

/** A private key with its certificate, and then the intermediate certificates. */
public record KeyWithChain(PrivateKey key, List<X509Certificate> chain) {

  /** Of the key store in memory, which requires one. */
  private static final char[] PASSWORD = "memory".toCharArray();

  /**
   * Creates a manager that keeps the key decrypted. A manager of type {@code PKIX} decrypts it in
   * each handshake.
   */
  public X509ExtendedKeyManager manager() throws GeneralSecurityException {
    KeyStore store = Authorities.emptyStore();
    store.setKeyEntry("node", key, PASSWORD, chain.toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, PASSWORD);
    return (X509ExtendedKeyManager) keys.getKeyManagers()[0];
  }

  /** Keeps the key out of logs. */
  @Override
  public String toString() {
    return "KeyWithChain";
  }
}
