package io.gramme.cluster.tls;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.net.ssl.X509TrustManager;

/**
 * Checks the certificates of peers: a CA of {@code ca.pem} has signed them, and they are valid now
 * and not revoked. It does not compare host names, because a node is identified by its id.
 */
final class PeerTrust extends IdentityTrust {

  private static final int MAX_CHECKED = 10_000;

  private final RefusalLog refusals = new RefusalLog();

  /** The results of checks by certificate. A session of an HTTP client could not contain them. */
  private final Map<X509Certificate, Checked> checked = new ConcurrentHashMap<>();

  private record Checked(Instant until, Optional<String> identity) {

    static final Checked NEVER = new Checked(Instant.MIN, Optional.empty());
  }

  private final CertificatePaths paths;
  private final X509TrustManager authorities;
  private final Set<String> revoked;
  private final Consumer<String> untrusted;

  /**
   * @param files the trusted CAs and the revoked certificates
   * @param untrusted receives the name of each server that no trusted CA has signed
   * @throws io.gramme.config.SettingRefusedException with file and reason if one is invalid
   */
  PeerTrust(CertificateFiles files, Consumer<String> untrusted) throws GeneralSecurityException {
    this.paths = files.paths();
    this.authorities = new Authorities(files.certificates(paths.authorities())).trustManager();
    this.revoked = files.revoked();
    this.untrusted = untrusted;
  }

  /**
   * The name in a valid certificate; empty for an invalid one. The certificate is checked again
   * when it expires. A refusal is final, because each reload of the files creates a new object.
   */
  Optional<String> identity(X509Certificate[] chain) {
    Checked last = checked.getOrDefault(chain[0], Checked.NEVER);
    if (Instant.now().isBefore(last.until())) return last.identity();
    Checked now = checked(chain);
    if (checked.size() >= MAX_CHECKED) checked.clear();
    checked.put(chain[0], now);
    return now.identity();
  }

  private Checked checked(X509Certificate[] chain) {
    try {
      checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      Instant end =
          Arrays.stream(chain)
              .map(each -> each.getNotAfter().toInstant())
              .reduce(Instant.MAX, (a, b) -> a.isBefore(b) ? a : b);
      return new Checked(end, CertificateKind.uriIn(chain[0]));
    } catch (CertificateException e) {
      return new Checked(Instant.MAX, Optional.empty());
    }
  }

  static String fingerprint(X509Certificate certificate) throws CertificateException {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new CertificateException(e);
    }
  }

  /** The reason why a certificate cannot be used now; empty if there is none. */
  Optional<String> objection(X509Certificate certificate) throws CertificateException {
    Instant now = Instant.now();
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (now.isAfter(end)) return Optional.of("expired at " + end);
    if (now.isBefore(start)) return Optional.of("is not valid before " + start);
    return revoked.contains(fingerprint(certificate))
        ? Optional.of("is revoked in " + paths.revoked())
        : Optional.empty();
  }

  private interface Check {
    void run(X509Certificate[] chain, String type) throws CertificateException;
  }

  private void check(X509Certificate[] chain, String type, Check signatures)
      throws CertificateException {
    for (X509Certificate each : chain) {
      Optional<String> objection = objection(each);
      if (objection.isPresent()) throw refused(chain[0], objection.get());
    }
    try {
      signatures.run(chain, type);
    } catch (CertificateException e) {
      throw refused(
          chain[0],
          "is not signed by a CA in "
              + paths.authorities()
              + ", or not for this use: "
              + e.getMessage());
    }
  }

  /** The identity in a certificate, or else its subject. */
  static String nameOf(X509Certificate certificate) {
    return CertificateKind.uriIn(certificate)
        .orElse(certificate.getSubjectX500Principal().getName());
  }

  private CertificateException refused(X509Certificate certificate, String reason) {
    String text = "The certificate of " + nameOf(certificate) + " " + reason;
    refusals.log(text);
    return new CertificateException(text);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, type, authorities::checkClientTrusted);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, type, this::checkSignaturesOfServer);
  }

  private void checkSignaturesOfServer(X509Certificate[] chain, String type)
      throws CertificateException {
    try {
      authorities.checkServerTrusted(chain, type);
    } catch (CertificateException e) {
      untrusted.accept(nameOf(chain[0]));
      throw e;
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
