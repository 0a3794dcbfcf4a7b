package io.gramme.cli.security;

import io.gramme.cli.terminal.PemFile;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The program {@code keytool} of the running Java, with a temporary folder for its key stores. It
 * creates keys and certificates, so that no library is necessary.
 *
 * @param folder the folder, which only the owner can read
 * @param password the password of all key stores
 */
record Keytool(Path folder, String password) implements AutoCloseable {

  private static final String ALIAS = "gramme";

  /** Other users can read the arguments of a process, but not its environment. */
  private static final String PASSWORD_VARIABLE = "GRAMME_STORE_PASSWORD";

  private static final int PASSWORD_BYTES = 16;

  /** A certificate is also valid on hosts whose clocks are up to an hour slow. */
  private static final List<String> START = List.of("-startdate", "-1H");

  /**
   * A private key and its certificate.
   *
   * @param key the private key
   * @param certificate the certificate of the public key
   */
  record KeyPair(PrivateKey key, X509Certificate certificate) {}

  /** Creates the temporary folder. */
  static Keytool open() throws IOException {
    byte[] password = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(password);
    Path folder = Files.createTempDirectory("gramme-keytool");
    return new Keytool(folder, HexFormat.of().formatHex(password));
  }

  /**
   * Creates a key on the curve P-256 with a certificate that it signs itself.
   *
   * @param commonName the common name: letters, digits, {@code - _ .} and blanks
   * @param days the validity in days
   * @param extensions the X.509 extensions, as {@code keytool} writes them
   */
  KeyPair createKey(String commonName, int days, List<String> extensions)
      throws IOException, GeneralSecurityException {
    List<String> arguments = new ArrayList<>(List.of("-genkeypair", "-keyalg", "EC"));
    arguments.addAll(List.of("-groupname", "secp256r1", "-dname", "CN=" + commonName));
    arguments.addAll(validity(days));
    arguments.addAll(options(extensions));
    run(created(), arguments);
    return read(created());
  }

  /**
   * Signs a certificate for the key that was created last.
   *
   * @param authority the key and the certificate of the CA
   * @param days the validity in days
   * @param extensions the X.509 extensions, as {@code keytool} writes them
   */
  X509Certificate sign(KeyPair authority, int days, List<String> extensions)
      throws IOException, GeneralSecurityException {
    Path request = folder.resolve("request.pem");
    Path signed = folder.resolve("signed.pem");
    run(created(), List.of("-certreq", "-file", request.toString()));
    List<String> arguments = new ArrayList<>(List.of("-gencert", "-rfc"));
    arguments.addAll(List.of("-infile", request.toString(), "-outfile", signed.toString()));
    arguments.addAll(validity(days));
    arguments.addAll(options(extensions));
    run(write(authority), arguments);
    return new PemFile(signed).certificates().get(0);
  }

  private Path created() {
    return folder.resolve("created.p12");
  }

  private static List<String> validity(int days) {
    return Stream.concat(START.stream(), Stream.of("-validity", String.valueOf(days))).toList();
  }

  private static List<String> options(List<String> extensions) {
    return extensions.stream().flatMap(each -> Stream.of("-ext", each)).toList();
  }

  private KeyPair read(Path file) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, password.toCharArray());
    }
    PrivateKey key = (PrivateKey) store.getKey(ALIAS, password.toCharArray());
    return new KeyPair(key, (X509Certificate) store.getCertificate(ALIAS));
  }

  private Path write(KeyPair pair) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, password.toCharArray());
    Certificate[] chain = {pair.certificate()};
    store.setKeyEntry(ALIAS, pair.key(), password.toCharArray(), chain);
    Path file = folder.resolve("authority.p12");
    Files.createFile(file, OwnerOnly.file());
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password.toCharArray());
    }
    return file;
  }

  private void run(Path store, List<String> arguments) throws IOException {
    Path program = Path.of(System.getProperty("java.home"), "bin", "keytool");
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-J-Xmx64m"));
    command.addAll(arguments);
    command.addAll(List.of("-alias", ALIAS, "-storetype", "PKCS12", "-keystore", store.toString()));
    command.addAll(List.of("-storepass:env", PASSWORD_VARIABLE));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put(PASSWORD_VARIABLE, password);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
    try {
      if (process.waitFor() != 0)
        throw new IllegalArgumentException(program + " failed: " + output.strip());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while " + program + " runs", e);
    }
  }

  /** Deletes the temporary folder with its keys. */
  @Override
  public void close() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path each : files.toList()) Files.delete(each);
    }
    Files.delete(folder);
  }
}
