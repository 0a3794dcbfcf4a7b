package io.gramme.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A CA for tests. The JDK's {@code keytool} makes it and its certificates, in this process. */
final class TestAuthority {

  private static final String PASSWORD = "secret";
  private static final String CA = "ca";

  /**
   * A certificate with its private key.
   *
   * @param chain the file of the certificate
   * @param key the file of the private key
   * @param server a context for a server that has this certificate and trusts the CA
   */
  record Issued(Path chain, Path key, SSLContext server) {}

  private final Path folder;
  private final String name;

  private TestAuthority(Path folder, String name) {
    this.folder = folder;
    this.name = name;
  }

  /** Creates a CA, with its files in a folder. */
  static TestAuthority create(Path folder, String name) {
    TestAuthority created = new TestAuthority(folder, name);
    created.generate(
        "ca", CA, List.of("-ext", "bc:c=ca:true,pathlen:0", "-ext", "ku:c=keyCertSign,cRLSign"));
    created.write("ca.pem", "CERTIFICATE", keys -> keys.getCertificate(CA).getEncoded());
    return created;
  }

  /** The certificate of the CA. */
  Path file() {
    return path("ca.pem");
  }

  /** Creates a certificate for a node at 127.0.0.1. */
  Issued issue(String subject) {
    return issue(subject, "ip:127.0.0.1", "-validity", "90");
  }

  /**
   * Creates a certificate.
   *
   * @param names the subject alternative names
   * @param options more options of {@code keytool}
   */
  Issued issue(String subject, String names, String... options) {
    List<String> all = new ArrayList<>(List.of("-signer", CA, "-ext", "san=" + names));
    all.addAll(List.of(options));
    generate(subject, subject, all);
    return new Issued(
        write(subject + ".pem", "CERTIFICATE", keys -> keys.getCertificate(subject).getEncoded()),
        write(
            subject + ".key",
            "PRIVATE KEY",
            keys -> keys.getKey(subject, PASSWORD.toCharArray()).getEncoded()),
        server(subject));
  }

  private Path path(String file) {
    return folder.resolve(name + "-" + file);
  }

  private void generate(String subject, String alias, List<String> options) {
    List<String> command = new ArrayList<>(List.of("-genkeypair"));
    command.addAll(List.of("-keystore", path("store").toString(), "-storepass", PASSWORD));
    command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-alias", alias, "-dname", "CN=" + subject));
    command.addAll(options);
    // Without this option, a failure would end this process.
    command.add("-debug");
    try {
      Class.forName("sun.security.tools.keytool.Main")
          .getMethod("main", String[].class)
          .invoke(null, (Object) command.toArray(String[]::new));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private interface Content {
    byte[] of(KeyStore keys) throws GeneralSecurityException;
  }

  private Path write(String file, String kind, Content content) {
    try {
      String encoded = Base64.getMimeEncoder().encodeToString(content.of(keys()));
      String pem = "-----BEGIN %s-----%n%s%n-----END %s-----%n".formatted(kind, encoded, kind);
      return Files.writeString(path(file), pem);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private KeyStore keys() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(path("store"))) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return keys;
  }

  private SSLContext server(String subject) {
    try {
      KeyStore all = keys();
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      trusted.setCertificateEntry(CA, all.getCertificate(CA));
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      KeyStore own = KeyStore.getInstance("PKCS12");
      own.load(null, null);
      char[] password = PASSWORD.toCharArray();
      own.setKeyEntry(
          subject, all.getKey(subject, password), password, all.getCertificateChain(subject));
      KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
      keys.init(own, password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
