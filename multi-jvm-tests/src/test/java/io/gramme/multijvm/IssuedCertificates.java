package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.Gramme;
import io.gramme.client.Tls;
import io.gramme.cluster.tls.Pem;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * A CA and the certificates of nodes, which {@code scripts/gramme cert} creates.
 *
 * @param folder of the CA
 */
record IssuedCertificates(Path folder) {

  private static final String AUTHORITIES = "ca.pem";
  private static final String KEY = "ca.key";
  private static final String PASSWORD = "secret";

  /** Creates a CA in an empty folder. */
  static IssuedCertificates create(Path folder) {
    new DataDirectory(folder).wipe();
    IssuedCertificates issued = new IssuedCertificates(folder.toAbsolutePath());
    issued.run("cert", "ca");
    return issued;
  }

  /** Creates the certificate of a node, and returns the folder for {@code gramme.tls.dir}. */
  Path of(String node, String... options) {
    List<String> words = new ArrayList<>(List.of("cert", "node", node));
    words.addAll(List.of(options));
    run(words.toArray(String[]::new));
    return at(node);
  }

  /** Creates the certificates of several nodes. */
  void issue(String... nodes) {
    Stream.of(nodes).parallel().forEach(this::of);
  }

  /** The folder with the files of a node. */
  Path at(String node) {
    return folder.resolve("nodes").resolve(node);
  }

  /** The CAs that clients trust. */
  Path authorities() {
    return folder.resolve(AUTHORITIES);
  }

  /** Accepts servers whose certificates these CAs have signed. */
  SSLContext trusted() {
    return Tls.trusting(authorities()).context();
  }

  /** A key store with these CAs. */
  KeyStore trustStore() {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate authority : certificates(authorities()))
        store.setCertificateEntry("ca-" + store.size(), authority);
      return store;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The setting with which each node finds its files. */
  String setting() {
    return "gramme.tls.dir = \"" + folder + "/nodes/\"${gramme.node.id}";
  }

  /** Creates a CA that replaces this one. Its {@code ca.pem} contains both. */
  IssuedCertificates successor(Path target) {
    new DataDirectory(target).wipe();
    IssuedCertificates next = new IssuedCertificates(target.toAbsolutePath());
    try {
      Files.createDirectories(target);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    copy(authorities(), next.authorities());
    copy(folder.resolve(KEY), target.resolve(KEY));
    next.run("cert", "ca", "--replace");
    return next;
  }

  /** Trusts the same CAs as other certificates. */
  void trustAuthoritiesOf(IssuedCertificates others) {
    copy(others.authorities(), authorities());
  }

  /** Removes all CAs but the last one from {@code ca.pem}. */
  void removeOldAuthority() {
    write(authorities(), certificates(authorities()).subList(0, 1));
  }

  /** Copies {@code ca.pem} to the files of a node. */
  void copyAuthoritiesTo(String node) {
    copy(authorities(), at(node).resolve(AUTHORITIES));
  }

  /** Copies the files of a node. Returns the folder of the copy. */
  Path copyOf(String node, String name) {
    Path target = folder.resolve(name);
    copyAll(at(node), target);
    return target;
  }

  /** Replaces the files of a node by a copy. */
  void install(Path files, String node) {
    copyAll(files, at(node));
  }

  private static void copyAll(Path from, Path to) {
    try (Stream<Path> files = Files.list(from)) {
      Files.createDirectories(to);
      for (Path each : files.toList()) copy(each, to.resolve(each.getFileName()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Trusts the CA of other certificates too. */
  static void trustToo(Path files, IssuedCertificates others) {
    List<X509Certificate> both = new ArrayList<>(certificates(files.resolve(AUTHORITIES)));
    both.addAll(certificates(others.authorities()));
    write(files.resolve(AUTHORITIES), both);
  }

  /** Adds a certificate to the file {@code revoked} of a node. */
  void revokeAt(String node, Path files) {
    try {
      byte[] encoded = certificates(files.resolve("node.pem")).get(0).getEncoded();
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(encoded);
      Files.writeString(at(node).resolve("revoked"), HexFormat.of().formatHex(digest) + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Replaces a certificate by one that expired two days ago, which the command cannot create. */
  void expire(String node, Path files) {
    Path request = files.resolve("request.pem");
    Path certificate = files.resolve("node.pem");
    keytool(files.resolve("node.key"), certificate, "-certreq", "-file", request.toString());
    keytool(
        folder.resolve(KEY),
        authorities(),
        "-gencert",
        "-rfc",
        "-infile",
        request.toString(),
        "-outfile",
        certificate.toString(),
        "-startdate",
        "-3d",
        "-validity",
        "1",
        "-ext",
        "eku=serverAuth,clientAuth",
        "-ext",
        "san=uri:gramme:node:" + node);
  }

  /**
   * Changes files, and waits until nodes have read them and use them on all connections to others.
   */
  static void awaitUse(List<NodeProcess> nodes, Runnable change) {
    Map<NodeProcess, Long> before = new HashMap<>();
    for (NodeProcess node : nodes) before.put(node, reloads(node));
    change.run();
    for (NodeProcess node : nodes)
      Waiting.that(node + " uses its new files")
          .until(() ->
              reloads(node) > before.get(node)
                  && node.tls("encrypted_peers").equals(node.tls("peers")));
  }

  private static long reloads(NodeProcess node) {
    return node.jvm().output().lines().filter(line -> line.contains(" applies, expires ")).count();
  }

  private void keytool(Path key, Path certificate, String... options) {
    Path file = folder.resolve("store.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      X509Certificate own = certificates(certificate).get(0);
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry(
          "key",
          new Pem(key, Files.readString(key)).privateKey(),
          PASSWORD.toCharArray(),
          new Certificate[] {own});
      store.store(out, PASSWORD.toCharArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    List<String> command = new ArrayList<>(List.of(java("keytool")));
    command.addAll(List.of(options));
    command.addAll(List.of("-alias", "key", "-keystore", file.toString(), "-storepass", PASSWORD));
    runProgram(command);
  }

  private static List<X509Certificate> certificates(Path file) {
    try {
      return new Pem(file, Files.readString(file)).certificates();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(Path file, List<X509Certificate> certificates) {
    try {
      Files.writeString(file, Pem.textOf(certificates));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void copy(Path from, Path to) {
    try {
      Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String java(String program) {
    return Path.of(System.getProperty("java.home"), "bin", program).toString();
  }

  private void run(String... words) {
    List<String> command = new ArrayList<>(List.of(words));
    command.addAll(List.of("--dir", folder.toString()));
    assertThat(Gramme.run(command.toArray(String[]::new))).as("exit code of %s", command).isZero();
  }

  private static void runProgram(List<String> command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes());
      assertThat(process.waitFor()).as(output).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
