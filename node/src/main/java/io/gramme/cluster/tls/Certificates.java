package io.gramme.cluster.tls;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.typesafe.config.Config;
import io.gramme.config.ConfigReader;
import io.gramme.config.SettingRefusedException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of this node and the CAs that it trusts, from the files in {@code
 * gramme.tls.dir}. Thread-safe. It reads changed files within ten seconds, and keeps the previous
 * ones if they are invalid.
 */
public final class Certificates implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

  /** Files apply when two checks in a row read the same, so that an operator can copy them. */
  private static final Duration CHECK_EVERY = Duration.ofSeconds(3);

  private final CertificatePaths paths;
  private final ScheduledExecutorService thread;
  private volatile NodeCertificate current;
  private CertificateFiles applied;
  private CertificateFiles seen;
  private String failure = "";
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
  Certificates(CertificatePaths paths) {
    this.paths = paths;
    applied = CertificateFiles.read(paths);
    seen = applied;
    current = NodeCertificate.of(applied);
    logCurrent();
    thread =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder()
                .setNameFormat("gramme-certificates")
                .setDaemon(true)
                .build());
    thread.scheduleWithFixedDelay(
        this::check, CHECK_EVERY.toMillis(), CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Reads the certificates of this node.
   *
   * @return empty without {@code gramme.tls.dir}
   * @throws SettingRefusedException with file and reason if a file is invalid
   */
  public static Optional<Certificates> open(Config config) {
    return CertificatePaths.from(new ConfigReader(config, "gramme")).map(Certificates::new);
  }

  /**
   * The context for connections between nodes and for https. Each reload creates a new one. It
   * contains the certificate of this node and trusts the CAs in {@code ca.pem}.
   */
  public SSLContext context() {
    return current.context();
  }

  /** The name in the certificate of this node, {@code gramme:node:ID}. */
  public String name() {
    return current.name();
  }

  public CertificatePaths paths() {
    return paths;
  }

  /** The file with the trusted CAs. */
  Path authorities() {
    return paths.authorities();
  }

  /** The time at which the certificate of this node, or one that signs it, expires. */
  public Instant expiry() {
    return current.expiry();
  }

  /** The file, the fault and the repair if the certificate is expired, early or revoked. */
  public Optional<String> fault() {
    return faultOf(paths, current);
  }

  /**
   * The same for the files in a directory.
   *
   * @throws SettingRefusedException with file and reason if a file is invalid
   */
  public static Optional<String> faultIn(CertificatePaths paths) {
    return faultOf(paths, NodeCertificate.of(CertificateFiles.read(paths)));
  }

  private static Optional<String> faultOf(CertificatePaths paths, NodeCertificate certificate) {
    return certificate
        .objection()
        .map(
            reason ->
                "%s %s, so nodes and clients reject it. Check the clock, or replace %s and %s; a restart is not necessary"
                    .formatted(
                        paths.certificate(),
                        reason,
                        paths.key().getFileName(),
                        paths.certificate().getFileName()));
  }

  /** A text with the name of the setting in place of the directory, for anonymous callers. */
  public String withoutFolder(String text) {
    return text.replace(paths.folder() + File.separator, "${gramme.tls.dir}/");
  }

  /** Detects that the peers have another CA than the current files. */
  ForeignPeers foreignPeers() {
    return current.foreign();
  }

  /**
   * The identity in the certificate of a peer: {@code gramme:node:n1} or {@code gramme:user:shop}.
   * Empty without a certificate, and if it is expired or revoked or no longer trusted.
   */
  public Optional<String> identity(SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      return current.peers().identity(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  /** Applies changed files. One thread calls it. */
  void check() {
    try {
      CertificateFiles now = CertificateFiles.read(paths);
      boolean isWhole = now.equals(seen);
      seen = now;
      if (isWhole && !now.equals(applied)) {
        applied = now;
        replace(NodeCertificate.of(now));
      }
      failure = "";
    } catch (SettingRefusedException e) {
      if (!failure.equals(e.getMessage()))
        LOG.error("The node keeps its previous certificates: {}", e.getMessage());
      failure = e.getMessage();
    } catch (RuntimeException e) {
      // An exception would end the schedule.
      LOG.error("The check of {} failed", paths.folder(), e);
    }
    warnIfReadable();
    warnBeforeExpiry();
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
    current = next;
    notice = ExpiryNotice.NONE;
    logCurrent();
  }

  private void logCurrent() {
    LOG.info("Certificate {} from {} applies, expires {}", name(), paths.folder(), expiry());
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
    ExpiryNotice now = ExpiryNotice.of(Duration.between(Instant.now(), expiry()));
    if (now.compareTo(notice) > 0)
      LOG.warn(
          "The certificate in {} {} at {}. Replace {} and {}; a restart is not necessary",
          paths.folder(),
          now == ExpiryNotice.EXPIRED ? "expired" : "expires",
          expiry(),
          paths.key().getFileName(),
          paths.certificate().getFileName());
    notice = now;
  }

  /** Ends the thread that reads changed files. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
