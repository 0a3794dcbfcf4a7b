package io.gramme.cluster.tls;

import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate in {@code gramme.tls.dir}, which the operator renews. Changed files apply when
 * two checks in a row read the same, so that an operator can copy them.
 */
final class CertificateFolder implements CertificateSource {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateFolder.class);

  private final CertificatePaths paths;
  private final Host advertised;
  private volatile NodeCertificate current;
  private CertificateFiles applied;
  private CertificateFiles seen;
  private ExpiryNotice notice = ExpiryNotice.NONE;
  private boolean isKeyReadable;

  /** The nearest limit before the expiry of the certificate. */
  private enum ExpiryNotice {
    NONE(Duration.ofDays(36_500)),
    MONTH(Duration.ofDays(30)),
    WEEK(Duration.ofDays(7)),
    EXPIRED(Duration.ZERO);

    private final Duration left;

    ExpiryNotice(Duration left) {
      this.left = left;
    }

    static ExpiryNotice of(Duration left) {
      return Arrays.stream(values())
          .filter(each -> left.compareTo(each.left) <= 0)
          .reduce(NONE, (wider, nearer) -> nearer);
    }
  }

  /**
   * Reads the files.
   *
   * @throws SettingRefusedException with file and reason if a file is invalid
   */
  CertificateFolder(CertificatePaths paths, Host advertised) {
    this.paths = paths;
    this.advertised = advertised;
    applied = CertificateFiles.read(paths);
    seen = applied;
    current = NodeCertificate.of(applied);
    logCurrent();
  }

  @Override
  public NodeCertificate certificate() {
    return current;
  }

  @Override
  public CertificatePaths paths() {
    return paths;
  }

  @Override
  public void begin(NodeId self) {
    if (!current.name().equals(CertificateKind.NODE.uri(self.value())))
      throw new SettingRefusedException(
          "The certificate in gramme.tls.dir belongs to "
              + current.name()
              + ", and this node is "
              + self);
  }

  /** The file, the fault and the repair if nodes or clients reject the certificate. */
  Optional<String> fault() {
    return faultOf(paths, current, advertised);
  }

  static Optional<String> faultOf(
      CertificatePaths paths, NodeCertificate certificate, Host advertised) {
    String repair =
        "replace %s and %s; a restart is not necessary"
            .formatted(paths.key().getFileName(), paths.certificate().getFileName());
    return certificate
        .objection()
        .map(reason -> reason + ", so nodes and clients reject it. Check the clock, or " + repair)
        .or(() ->
            lackOf(advertised, certificate)
                .map(lack ->
                    "%s, so clients and backup --all reject it there. Create one with that name, and %s"
                        .formatted(lack, repair)))
        .map(fault -> paths.certificate() + " " + fault);
  }

  /** No other host connects to a node that advertises the loopback interface. */
  private static Optional<String> lackOf(Host advertised, NodeCertificate certificate) {
    if (CertificateSubject.LOCAL_HOSTS.contains(advertised.text())
        || CertifiedHosts.of(certificate.leaf()).covers(advertised)) return Optional.empty();
    return Optional.of("lacks the advertised address " + advertised);
  }

  @Override
  public void check() {
    warnIfReadable();
    warnBeforeExpiry();
    CertificateFiles now = CertificateFiles.read(paths);
    boolean isWhole = now.equals(seen);
    seen = now;
    if (isWhole && !now.equals(applied)) {
      applied = now;
      replace(NodeCertificate.of(now));
    }
  }

  private void replace(NodeCertificate next) {
    if (!next.name().equals(current.name()))
      throw applied.refused(
          paths.certificate(), "names " + next.name() + ", not " + current.name());
    Optional<String> objection = next.objection();
    if (objection.isPresent()
        && !next.leaf().equals(current.leaf())
        && current.objection().isEmpty())
      throw applied.refused(paths.certificate(), objection.get());
    Optional<String> lack = lackOf(advertised, next);
    if (lack.isPresent() && fault().isEmpty())
      throw applied.refused(paths.certificate(), lack.get());
    current = next;
    notice = ExpiryNotice.NONE;
    logCurrent();
  }

  private void logCurrent() {
    LOG.info(
        "Certificate {} from {} applies, expires {}",
        current.name(),
        paths.folder(),
        current.expiry());
    fault().ifPresent(fault -> LOG.error("{}", fault));
    warnIfReadable();
    warnBeforeExpiry();
  }

  private void warnIfReadable() {
    Path key = paths.key();
    try {
      boolean wasReadable = isKeyReadable;
      isKeyReadable = paths.isKeyExposed();
      if (isKeyReadable && !wasReadable)
        LOG.warn("Other users can read the private key {}. Run: chmod 600 {}", key, key);
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug("The permissions of {} cannot be read", key, e);
    }
  }

  /** Logs a warning 30 and 7 days before the expiry, and after it. */
  private void warnBeforeExpiry() {
    ExpiryNotice now = ExpiryNotice.of(Duration.between(Instant.now(), current.expiry()));
    if (now.compareTo(notice) > 0)
      LOG.warn(
          "The certificate in {} {} at {}. Replace {} and {}; a restart is not necessary",
          paths.folder(),
          now == ExpiryNotice.EXPIRED ? "expired" : "expires",
          current.expiry(),
          paths.key().getFileName(),
          paths.certificate().getFileName());
    notice = now;
  }
}
