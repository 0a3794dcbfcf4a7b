package io.gramme.cli.security;

import io.gramme.cli.terminal.PemFile;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.tls.CertificateSubject;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A certificate authority (CA) for nodes and users. Its folder contains {@code ca.key}, {@code
 * ca.pem} and a folder for each certificate that it signs.
 *
 * @param folder the folder
 */
public record CertificateAuthority(Path folder) {

  private static final String TRUSTED = "ca.pem";
  private static final List<String> EXTENSIONS =
      List.of("bc:c=ca:true,pathlen:0", "ku:c=keyCertSign,cRLSign");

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
    OwnerOnly.createDirectory(folder);
    try (Keytool keytool = Keytool.open()) {
      // Two CAs with the same name would be hard to distinguish.
      String name = "Gramme CA " + Integer.toHexString(new SecureRandom().nextInt());
      Keytool.KeyPair pair = keytool.createKey(name, days, EXTENSIONS);
      trusted.add(0, pair.certificate());
      key().write(pair.key());
      trusted().write(trusted);
      return new Issued(folder, expiry(pair.certificate()));
    }
  }

  /** Returns the folder for the certificate of a subject. */
  public Path folderOf(CertificateSubject subject) {
    return folder.resolve(subject.kind().label() + "s").resolve(subject.name());
  }

  /** Returns the file for the private key of a subject. */
  PemFile keyOf(CertificateSubject subject) {
    return new PemFile(folderOf(subject).resolve(subject.kind().label() + ".key"));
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
    Keytool.KeyPair authority = new Keytool.KeyPair(key().privateKeyOf(trusted()), own);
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
    try (Keytool keytool = Keytool.open()) {
      Keytool.KeyPair pair = keytool.createKey(subject.name(), 1, List.of());
      X509Certificate certificate =
          keytool.sign(authority, Math.min(days, daysLeft), subject.extensions());
      certificate.verify(own.getPublicKey());
      keyOf(subject).write(pair.key());
      new PemFile(target.resolve(subject.kind().label() + ".pem")).write(List.of(certificate));
      new PemFile(target.resolve(TRUSTED)).write(trusted);
      return new Issued(target, expiry(certificate));
    }
  }

  private static Instant expiry(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }
}
