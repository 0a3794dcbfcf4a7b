package io.gramme.cluster.tls;

import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.documents.TlsStatus;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the ring keys of a node, and signs its certificate. A renewal needs no peer and no disk:
 * the files that it writes serve only the command line on this host. Thread-safe.
 */
public final class RingSigner implements CertificateSource {

  private static final Logger LOG = LoggerFactory.getLogger(RingSigner.class);

  /**
   * @param names the present names and addresses of the node
   * @param renewAfter the age at which the certificate is replaced
   */
  public record Settings(
      RingKeyFile file,
      Path dataDirectory,
      Supplier<List<String>> names,
      Duration renewAfter,
      InstantSource clock) {}

  /** A certificate, with what it depends on. */
  private record Signed(
      RingKeys keys,
      CertificateSubject subject,
      Instant time,
      CertificateFiles files,
      NodeCertificate certificate) {}

  private final Settings settings;
  private final CertificatePaths paths;
  private final boolean isNew;

  /** It stays, so that the command line never reads a key and a certificate that do not match. */
  private final KeyPair pair;

  private volatile Signed signed;

  /** The node has its id only when it has locked its data directory, and writes nothing before. */
  private String id = "starting";

  private boolean isKept = true;
  private boolean isStored;
  private boolean hasBegun;

  /**
   * Reads the keys, or creates one.
   *
   * @throws SettingRefusedException with the file and the reason if it is invalid
   */
  public RingSigner(Settings settings) {
    this.settings = settings;
    paths = CertificatePaths.in(settings.dataDirectory().resolve("access").resolve("tls"));
    isNew = !settings.file().exists();
    try {
      pair = Issuer.newKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has the curve P-256", e);
    }
    signed = sign(isNew ? RingKeys.create() : settings.file().read());
  }

  public RingKeys keys() {
    return signed.keys();
  }

  /**
   * Whether the operator supplies the keys in a file, so that no token or rotation changes them.
   */
  public boolean isSupplied() {
    return settings.file().isSupplied();
  }

  /** Whether this process has created its first key. */
  public boolean isNew() {
    return isNew;
  }

  @Override
  public NodeCertificate certificate() {
    return signed.certificate();
  }

  @Override
  public CertificatePaths paths() {
    return paths;
  }

  TlsStatus.Keys status() {
    RingKeys keys = keys();
    return new TlsStatus.Keys(keys.generation(), keys.names(), isSupplied());
  }

  @Override
  public synchronized void begin(NodeId self) {
    id = self.value();
    hasBegun = true;
    isKept = true;
    isStored = false;
    try {
      renewIfDue(keys());
    } catch (IOException e) {
      LOG.error("Cannot store the ring key and the certificate: {}", e.toString());
    }
  }

  @Override
  public synchronized void check() throws IOException {
    renewIfDue(keys());
    if (isSupplied()) renewIfDue(settings.file().read());
  }

  /** Stores the keys of another node, and then uses them. */
  public synchronized void replace(RingKeys next) throws IOException {
    settings.file().write(next);
    renewIfDue(next);
  }

  /** Takes a step of a rotation, unless the node has later keys. Returns whether it has these. */
  public synchronized boolean adopt(RingKeys next) throws IOException {
    if (!isSupplied() && next.compareTo(keys()) > 0) replace(next);
    return next.equals(keys());
  }

  /** A member that has missed only the last step of a rotation must not trust the old key. */
  synchronized void follow(TlsStatus.Keys ofPeer) throws IOException {
    RingKeys own = keys();
    if (own.stage() == RingKeys.Stage.SWITCHED && ofPeer.generation() > own.generation())
      adopt(own.next());
  }

  /** Sets whether the disk keeps the private keys. A node that has left its ring deletes them. */
  public synchronized void keep(boolean now) {
    isStored &= now == isKept;
    isKept = now;
  }

  private void renewIfDue(RingKeys keys) throws IOException {
    Duration age = Duration.between(signed.time(), settings.clock().instant()).abs();
    if (!keys.equals(keys())
        || !subject().equals(signed.subject())
        || age.compareTo(settings.renewAfter()) > 0) {
      signed = sign(keys);
      isStored = false;
      LOG.info(
          "Signed the certificate of {} for {}, with the ring keys {}",
          id,
          signed.subject().hosts(),
          keys.names());
    }
    if (isStored || !hasBegun) return;
    store();
    isStored = true;
  }

  private CertificateSubject subject() {
    return CertificateSubject.node(id, settings.names().get());
  }

  private Signed sign(RingKeys keys) {
    Instant now = settings.clock().instant();
    CertificateSubject subject = subject();
    try {
      KeyWithChain own = keys.signing().certify(subject, pair, now);
      var files =
          new CertificateFiles(
              paths,
              Map.of(
                  paths.key(), Blob.utf8(Pem.textOf(pair.getPrivate())),
                  paths.certificate(), Blob.utf8(Pem.textOf(own.chain())),
                  paths.authorities(), Blob.utf8(Pem.textOf(keys.authorities()))));
      return new Signed(keys, subject, now, files, NodeCertificate.of(files));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("signing the certificate of " + id, e);
    }
  }

  private void store() throws IOException {
    if (isKept) settings.file().write(keys());
    else settings.file().delete();
    OwnerOnly.createDirectory(paths.folder());
    for (Path file : List.of(paths.authorities(), paths.key(), paths.certificate()))
      if (!isKept && file.equals(paths.key())) Files.deleteIfExists(file);
      else new DurableFile(file).replace(signed.files().contents().get(file).text());
  }
}
