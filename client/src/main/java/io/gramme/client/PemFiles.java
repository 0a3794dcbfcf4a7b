package io.gramme.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * CAs and a client certificate in PEM files. Once a second, a client checks whether they have
 * changed. While changed files are invalid, for example half copied, the previous ones apply.
 * Thread-safe.
 */
public final class PemFiles implements Tls {

  /** The shortest time between two checks. */
  static final Duration CHECK_EVERY = Duration.ofSeconds(1);

  private static final char[] IN_MEMORY = {};

  /** The state of a file. If it is the same, the content is the same. */
  private record Version(Object time, long bytes, Object file) {}

  private final Path authorities;

  /** The private key and the chain, or nothing. */
  private final List<Path> certificate;

  private List<Version> versions;
  private volatile SSLContext context;
  private volatile long checkedAt = System.nanoTime();

  private PemFiles(Path authorities, List<Path> certificate) {
    this.authorities = authorities;
    this.certificate = certificate;
    try {
      this.versions = versions();
      this.context = read();
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static PemFiles trusting(Path authorities) {
    return new PemFiles(authorities, List.of());
  }

  /**
   * These CAs, and a certificate that identifies the client.
   *
   * @param chain the certificate, then intermediate certificates
   * @param key its private key in PKCS#8, PKCS#1 or SEC1, not encrypted
   * @throws IllegalArgumentException if a file is missing or invalid, or if they do not match
   */
  public PemFiles withCertificate(Path chain, Path key) {
    return new PemFiles(authorities, List.of(chain, key));
  }

  @Override
  public SSLContext context() {
    if (isCheckDue()) check();
    return context;
  }

  private boolean isCheckDue() {
    return System.nanoTime() - checkedAt >= CHECK_EVERY.toNanos();
  }

  private synchronized void check() {
    if (!isCheckDue()) return;
    try {
      // The versions come first. A later change is then found by the next check.
      List<Version> found = versions();
      if (!found.equals(versions)) {
        context = read();
        versions = found;
      }
    } catch (IOException e) {
      // The previous context applies until the files are valid.
    }
    checkedAt = System.nanoTime();
  }

  private List<Version> versions() throws IOException {
    List<Path> files = new ArrayList<>(certificate);
    files.add(authorities);
    List<Version> versions = new ArrayList<>();
    for (Path each : files) {
      if (!Files.isRegularFile(each)) throw new IOException("there is no file " + each);
      BasicFileAttributes now = Files.readAttributes(each, BasicFileAttributes.class);
      versions.add(new Version(now.lastModifiedTime(), now.size(), String.valueOf(now.fileKey())));
    }
    return versions;
  }

  private SSLContext read() throws IOException {
    List<X509Certificate> trusted = Pem.certificates(authorities);
    try {
      KeyStore store = emptyStore();
      for (int i = 0; i < trusted.size(); i++) store.setCertificateEntry("ca" + i, trusted.get(i));
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext read = SSLContext.getInstance("TLS");
      read.init(keyManagers(), trust.getTrustManagers(), null);
      return read;
    } catch (GeneralSecurityException e) {
      throw new IOException("the CAs in " + authorities + " are not usable: " + e.getMessage(), e);
    }
  }

  private KeyManager[] keyManagers() throws IOException, GeneralSecurityException {
    if (certificate.isEmpty()) return new KeyManager[0];
    List<X509Certificate> chain = Pem.certificates(certificate.get(0));
    PrivateKey key = Pem.key(certificate.get(1), chain);
    KeyStore store = emptyStore();
    store.setKeyEntry("client", key, IN_MEMORY, chain.toArray(new X509Certificate[0]));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, IN_MEMORY);
    return keys.getKeyManagers();
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, IN_MEMORY);
    return store;
  }
}
