package io.gramme.cluster.tls;

import io.gramme.config.SettingRefusedException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate of this node with its key and the CAs that it trusts.
 *
 * @param name the URI {@code gramme:node:ID} in the certificate
 * @param leaf the certificate itself
 * @param expiry the end of the first certificate that expires, from the node to the CA
 * @param peers checks the certificates of peers
 * @param foreign detects that the peers have another CA
 * @param context for connections in both directions
 */
record NodeCertificate(
    String name,
    X509Certificate leaf,
    Instant expiry,
    PeerTrust peers,
    ForeignPeers foreign,
    SSLContext context) {

  /**
   * Creates a certificate from its files.
   *
   * @throws SettingRefusedException with file and reason if a file is invalid, or if the files do
   *     not match each other
   */
  static NodeCertificate of(CertificateFiles files) {
    List<X509Certificate> authorities = files.certificates(files.paths().authorities());
    List<X509Certificate> chain = withoutRoot(files.certificates(files.paths().certificate()));
    X509Certificate leaf = chain.get(0);
    PrivateKey key = files.key();
    requireOrder(files, chain);
    try {
      String name =
          CertificateKind.uriIn(leaf)
              .filter(uri -> CertificateKind.NODE.nameIn(uri).isPresent())
              .orElseThrow(() ->
                  files.refused(
                      files.paths().certificate(),
                      "names no node; it needs one URI "
                          + CertificateKind.NODE.uri("ID")
                          + " as subject alternative name"));
      requireUsages(files, leaf);
      X509Certificate root = root(files, chain, authorities);
      ForeignPeers foreign = new ForeignPeers(files.paths(), chain);
      PeerTrust peers = new PeerTrust(files, foreign::onUntrusted);
      Instant expiry =
          Stream.concat(chain.stream(), Stream.of(root))
              .map(each -> each.getNotAfter().toInstant())
              .min(Comparator.naturalOrder())
              .orElseThrow();
      KeyManager keys = new ObservedKeys(new KeyWithChain(key, chain).manager(), foreign);
      return new NodeCertificate(name, leaf, expiry, peers, foreign, context(keys, peers));
    } catch (GeneralSecurityException e) {
      throw files.refused(files.paths().certificate(), "cannot be used: " + e.getMessage());
    }
  }

  /** Peers would refuse the certificate, each in one direction only. */
  private static void requireUsages(CertificateFiles files, X509Certificate leaf)
      throws CertificateException {
    List<String> missing = CertificateKind.NODE.missingUsages(leaf);
    if (!missing.isEmpty())
      throw files.refused(
          files.paths().certificate(),
          "lacks the extended key usage " + String.join(" and ", missing) + ", which nodes need");
    boolean[] uses = leaf.getKeyUsage();
    if (uses != null && !uses[0])
      throw files.refused(
          files.paths().certificate(), "lacks the key usage digitalSignature, which TLS needs");
  }

  /** Some CAs deliver the chain with their own certificate at its end. */
  private static List<X509Certificate> withoutRoot(List<X509Certificate> chain) {
    return Stream.concat(
            Stream.of(chain.get(0)),
            chain.stream()
                .skip(1)
                .filter(
                    each -> !each.getSubjectX500Principal().equals(each.getIssuerX500Principal())))
        .toList();
  }

  private static void requireOrder(CertificateFiles files, List<X509Certificate> chain) {
    List<X500Principal> subjects =
        chain.stream().map(X509Certificate::getSubjectX500Principal).toList();
    for (int i = 0; i < chain.size(); i++) {
      int signer = subjects.indexOf(chain.get(i).getIssuerX500Principal());
      if (signer > i + 1)
        throw files.refused(
            files.paths().certificate(),
            "has its certificates in the wrong order: that at position %d must follow that at %d"
                .formatted(signer + 1, i + 1));
    }
  }

  /** The CA that the chain leads to. An expired certificate has one too. */
  private static X509Certificate root(
      CertificateFiles files, List<X509Certificate> chain, List<X509Certificate> authorities)
      throws GeneralSecurityException {
    Set<TrustAnchor> anchors =
        authorities.stream()
            .map(authority -> new TrustAnchor(authority, null))
            .collect(Collectors.toSet());
    PKIXParameters parameters = new PKIXParameters(anchors);
    parameters.setRevocationEnabled(false);
    parameters.setDate(withinValidity(chain.get(0)));
    try {
      var result =
          (PKIXCertPathValidatorResult)
              CertPathValidator.getInstance("PKIX")
                  .validate(
                      CertificateFactory.getInstance("X.509").generateCertPath(chain), parameters);
      return result.getTrustAnchor().getTrustedCert();
    } catch (GeneralSecurityException e) {
      throw files.refused(
          files.paths().certificate(),
          "does not lead to a CA in "
              + files.paths().authorities().getFileName()
              + ": "
              + e.getMessage());
    }
  }

  private static Date withinValidity(X509Certificate leaf) {
    Date now = new Date();
    if (now.after(leaf.getNotAfter())) return leaf.getNotAfter();
    return now.before(leaf.getNotBefore()) ? leaf.getNotBefore() : now;
  }

  private static SSLContext context(KeyManager keys, PeerTrust peers)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {keys}, new TrustManager[] {peers}, null);
    return context;
  }

  /** The reason why peers reject this certificate now; empty if they accept it. */
  Optional<String> objection() {
    try {
      return peers.objection(leaf);
    } catch (CertificateException e) {
      return Optional.of("is invalid: " + e.getMessage());
    }
  }
}
