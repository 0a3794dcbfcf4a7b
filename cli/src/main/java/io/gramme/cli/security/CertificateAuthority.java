package io.gramme.cli.security;

import io.gramme.cli.terminal.PemFile;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.tls.CertificateSubject;
import io.gramme.cluster.tls.CertifiedHosts;
import io.gramme.cluster.tls.Issuer;
import io.gramme.core.model.Host;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A certificate authority (CA) for nodes and users. Its folder contains {@code ca.key}, {@code
 * ca.pem} and a folder for each certificate that it signs.
 *
 * @param folder the folder
 */
public record CertificateAuthority(Path folder) {

  private static final String TRUSTED = "ca.pem";

  /** A certificate is also valid on hosts whose clocks are up to an hour slow. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  /**
   * A certificate with its key in files.
   *
   * @param folder the folder of the files
   * @param expiry the end of the validity
   */
  public record Issued(Path folder, Instant expiry) {}

  PemFile key() {
    return new PemFile(folder.resolve("ca.key"));
  }

  public PemFile trusted() {
    return new PemFile(folder.resolve(TRUSTED));
  }

  /**
   * Creates the key and the certificate of the CA. Certificates that {@code ca.pem} already
   * contains stay behind the new one, so that nodes trust both during a change.
   *
   * @param days the validity in days
   */
  public Issued create(int days) throws IOException, GeneralSecurityException {
    List<X509Certificate> trusted = new ArrayList<>();
    if (trusted().exists()) trusted.addAll(trusted().certificates());
    if (!Files.isDirectory(folder)) {
      OwnerOnly.createDirectory(folder);
      // Other users need the way to ca.pem. Each key has its own permissions.
      OwnerOnly.shareForReading(folder);
    }
    // Two CAs with the same name would be hard to distinguish.
    String name = "Gramme CA " + Integer.toHexString(new SecureRandom().nextInt());
    Issuer issuer = Issuer.selfSigned(Issuer.newKeyPair(), name, validity(days));
    trusted.add(0, issuer.certificate());
    key().write(issuer.key());
    trusted().write(trusted);
    return new Issued(folder, expiry(issuer.certificate()));
  }

  /** Returns the folder for the certificate of a subject. */
  public Path folderOf(CertificateSubject subject) {
    return folder.resolve(subject.kind().label() + "s").resolve(subject.name());
  }

  /** Returns the file for the private key of a subject. */
  PemFile keyOf(CertificateSubject subject) {
    return new PemFile(folderOf(subject).resolve(subject.kind().label() + ".key"));
  }

  /** Returns a subject that also has the names and addresses of its present certificate. */
  CertificateSubject withEarlierHosts(CertificateSubject subject) {
    PemFile earlier = certificateOf(subject);
    if (!earlier.exists()) return subject;
    try {
      List<Host> hosts = CertifiedHosts.of(earlier.certificates().get(0)).all();
      return new CertificateSubject(
          subject.kind(),
          subject.name(),
          Stream.concat(hosts.stream(), subject.hosts().stream()).distinct().toList());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage() + ", so its names are unknown. Delete it, and give all with --address", e);
    }
  }

  private PemFile certificateOf(CertificateSubject subject) {
    return new PemFile(folderOf(subject).resolve(subject.kind().label() + ".pem"));
  }

  /**
   * Creates a key and signs its certificate.
   *
   * @param days the validity in days; it ends earlier if that of the CA does
   */
  public Issued issue(CertificateSubject subject, int days)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> trusted = trusted().certificates();
    X509Certificate own = trusted.get(0);
    Issuer issuer = new Issuer(key().privateKeyOf(trusted()), own);
    int daysLeft = (int) Duration.between(Instant.now(), expiry(own)).toDays();
    if (daysLeft < 1)
      throw new IllegalArgumentException(
          "the CA in "
              + trusted()
              + " expires on "
              + expiry(own)
              + ": create a new one with "
              + Program.NAME
              + " cert ca --replace");
    Path target = folderOf(subject);
    OwnerOnly.createDirectory(target);
    KeyPair pair = Issuer.newKeyPair();
    X509Certificate certificate =
        issuer.sign(subject, pair.getPublic(), validity(Math.min(days, daysLeft)));
    keyOf(subject).write(pair.getPrivate());
    certificateOf(subject).write(List.of(certificate));
    new PemFile(target.resolve(TRUSTED)).write(trusted);
    return new Issued(target, expiry(certificate));
  }

  private static Issuer.Validity validity(int days) {
    Instant from = Instant.now().minus(CLOCK_SKEW);
    return new Issuer.Validity(from, from.plus(Duration.ofDays(days)));
  }

  private static Instant expiry(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }
}
