package io.gramme.node;

import com.typesafe.config.Config;
import io.gramme.cluster.access.Secret;
import io.gramme.cluster.tls.CertificateNames;
import io.gramme.cluster.tls.Certificates;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.cluster.tls.RingKeyFile;
import io.gramme.cluster.tls.RingLevelFile;
import io.gramme.cluster.tls.RingSigner;
import io.gramme.config.ConfigReader;
import io.gramme.config.Exposure;
import io.gramme.config.SettingRefusedException;
import io.gramme.service.security.StoredProtection;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;

/**
 * How a process protects its node. It survives a restart of the actors.
 *
 * @param tls empty for a node without a certificate
 * @param operatorSecret that of the command line on this host. A command that has read it must also
 *     pass after a restart of the actors
 */
public record Protection(Exposure exposure, Optional<NodeTls> tls, String operatorSecret)
    implements AutoCloseable {

  /** A node on loopback without a certificate. */
  public static final Protection NONE =
      new Protection(Exposure.LOOPBACK, Optional.empty(), newSecret());

  /**
   * Decides by the settings and the data directory, before the node opens that.
   *
   * @throws SettingRefusedException if the node is closed and its ring is open, or a file is
   *     invalid
   */
  public static Protection open(Config config) throws IOException {
    ConfigReader gramme = new ConfigReader(config, "gramme");
    Path data = gramme.path("data-dir");
    Exposure exposure = Exposure.from(config);
    StoredProtection stored = new StoredProtection(data);
    Optional<String> objection = stored.objectionTo(exposure);
    if (objection.isPresent()) throw new SettingRefusedException(objection.get());
    if (!exposure.isClosed()) stored.forgetInitialState();
    Optional<Certificates> certificates = certificates(gramme, exposure);
    return new Protection(
        exposure, certificates.map(it -> new NodeTls(it, data, exposure.isClosed())), newSecret());
  }

  private static String newSecret() {
    return Secret.create(new SecureRandom());
  }

  private static Optional<Certificates> certificates(ConfigReader gramme, Exposure exposure) {
    Path data = gramme.path("data-dir");
    RingKeyFile file = RingKeyFile.from(gramme);
    if (!gramme.text("tls.dir").isEmpty()) return Certificates.open(gramme.config());
    boolean needsKey =
        exposure.isClosed() || gramme.flag("launcher.enrols") || new RingLevelFile(data).isStrict();
    if (!needsKey && !file.exists()) return Optional.empty();
    var settings =
        new RingSigner.Settings(
            file,
            data,
            CertificateNames.from(gramme, exposure),
            gramme.positiveDuration("dev.renew-after"),
            InstantSource.system());
    return Optional.of(Certificates.signedBy(new RingSigner(settings)));
  }

  public Optional<Certificates> certificates() {
    return tls.map(NodeTls::certificates);
  }

  /** It omits the secret. */
  @Override
  public String toString() {
    return "Protection " + exposure;
  }

  /** Ends the threads. */
  @Override
  public void close() {
    tls.ifPresent(NodeTls::close);
    certificates().ifPresent(Certificates::close);
  }
}
