package io.gramme.cluster.tls;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.typesafe.config.Config;
import io.gramme.config.ConfigReader;
import io.gramme.config.NodeSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import io.gramme.documents.TrustedAuthorities;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The present certificate of this node, and the CAs that it trusts. It follows changed files within
 * ten seconds, and keeps the previous ones if they are invalid. Thread-safe.
 */
public final class Certificates implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
  private static final Duration CHECK_EVERY = Duration.ofSeconds(3);

  private final CertificateSource source;
  private final ScheduledExecutorService thread;
  private String failure = "";

  /**
   * Reads the files of an own CA.
   *
   * @throws SettingRefusedException with file and reason if a file is invalid
   */
  Certificates(CertificatePaths paths, Host advertised) {
    this(new CertificateFolder(paths, advertised));
  }

  private Certificates(CertificateSource source) {
    this.source = source;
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
   * Reads the files of an own CA.
   *
   * @return empty without {@code gramme.tls.dir}
   * @throws SettingRefusedException with file and reason if a file is invalid
   */
  public static Optional<Certificates> open(Config config) {
    return CertificatePaths.from(new ConfigReader(config, "gramme"))
        .map(paths -> new Certificates(paths, NodeSettings.from(config).member().advertisedHost()));
  }

  /** The certificates of a node with a ring key. */
  public static Certificates signedBy(RingSigner signer) {
    return new Certificates(signer);
  }

  /** The holder of the ring keys; empty with an own CA. */
  public Optional<RingSigner> signer() {
    return source instanceof RingSigner signer ? Optional.of(signer) : Optional.empty();
  }

  void begin(NodeId self) {
    source.begin(self);
  }

  /** The CAs that clients must trust. */
  public TrustedAuthorities trusted() {
    List<X509Certificate> all = List.of(source.certificate().peers().getAcceptedIssuers());
    try {
      List<String> fingerprints = new ArrayList<>();
      for (X509Certificate each : all) fingerprints.add(PeerTrust.fingerprint(each));
      return new TrustedAuthorities(Pem.textOf(all), fingerprints);
    } catch (CertificateException e) {
      throw new IllegalStateException("a decoded certificate has an encoding", e);
    }
  }

  /**
   * The context for connections between nodes and for https. Each reload creates a new one. It
   * contains the certificate of this node and trusts the CAs in {@code ca.pem}.
   */
  public SSLContext context() {
    return source.certificate().context();
  }

  /** The name in the certificate of this node, {@code gramme:node:ID}. */
  public String name() {
    return source.certificate().name();
  }

  public CertificatePaths paths() {
    return source.paths();
  }

  /** The file with the trusted CAs. */
  Path authorities() {
    return paths().authorities();
  }

  /** The time at which the certificate of this node, or one that signs it, expires. */
  public Instant expiry() {
    return source.certificate().expiry();
  }

  /**
   * The file, the fault and the repair if the certificate is expired, early or revoked, or lacks
   * the advertised address.
   */
  public Optional<String> fault() {
    return source instanceof CertificateFolder folder ? folder.fault() : Optional.empty();
  }

  /**
   * The same for the files in a directory, which can also be those of another node.
   *
   * @param isOwnId whether the node has an id
   * @throws SettingRefusedException with file and reason if a file is invalid
   */
  public static Optional<String> faultIn(
      CertificatePaths paths, Host advertised, Predicate<String> isOwnId) {
    NodeCertificate certificate = NodeCertificate.of(CertificateFiles.read(paths));
    String id = CertificateKind.NODE.nameIn(certificate.name()).orElseThrow();
    if (isOwnId.test(id)) return CertificateFolder.faultOf(paths, certificate, advertised);
    return Optional.of(
        "%s belongs to node %s, so the node does not start unless gramme.node.id is %s"
            .formatted(paths.certificate(), id, id));
  }

  /** A text with the name of the setting in place of the directory, for anonymous callers. */
  public String withoutFolder(String text) {
    return text.replace(paths().folder() + File.separator, "${gramme.tls.dir}/");
  }

  /** Detects that the peers have another CA than the current files. */
  ForeignPeers foreignPeers() {
    return source.certificate().foreign();
  }

  /**
   * The identity in the certificate of a peer: {@code gramme:node:n1} or {@code gramme:user:shop}.
   * Empty without a certificate, and if it is expired or revoked or no longer trusted.
   */
  public Optional<String> identity(SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      return source
          .certificate()
          .peers()
          .identity(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  /** Applies changed files, or renews the certificate. One thread calls it. */
  void check() {
    String before = failure;
    try {
      source.check();
      failure = "";
    } catch (SettingRefusedException e) {
      failure = "The node keeps its previous certificates: " + e.getMessage();
    } catch (IOException e) {
      failure = "Cannot store the ring key and the certificate: " + e;
    } catch (RuntimeException e) {
      // An exception would end the schedule.
      LOG.error("The check of {} failed", paths().folder(), e);
    }
    if (!failure.isEmpty() && !failure.equals(before)) LOG.error("{}", failure);
  }

  /** Ends the thread that reads changed files. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
