package io.gramme.cluster.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager that reports which CAs the peers accept. Java sends no certificate to a server that
 * does not accept its CA, and reports nothing.
 */
final class ObservedKeys extends X509ExtendedKeyManager {

  private final X509ExtendedKeyManager keys;
  private final ForeignPeers foreign;

  ObservedKeys(X509ExtendedKeyManager keys, ForeignPeers foreign) {
    this.keys = keys;
    this.foreign = foreign;
  }

  @Override
  public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
    try {
      X509Certificate server =
          (X509Certificate) engine.getHandshakeSession().getPeerCertificates()[0];
      foreign.onRequest(PeerTrust.nameOf(server), issuers == null ? List.of() : List.of(issuers));
    } catch (SSLPeerUnverifiedException e) {
      // The handshake fails, because the server has no certificate.
    }
    return keys.chooseEngineClientAlias(types, issuers, engine);
  }

  @Override
  public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
    return keys.chooseEngineServerAlias(type, issuers, engine);
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return keys.chooseClientAlias(types, issuers, socket);
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return keys.chooseServerAlias(type, issuers, socket);
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return keys.getClientAliases(type, issuers);
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return keys.getServerAliases(type, issuers);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return keys.getCertificateChain(alias);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return keys.getPrivateKey(alias);
  }
}
