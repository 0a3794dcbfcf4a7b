package io.gramme.cluster.tls;

import io.gramme.core.model.Host;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * A CA that issues certificates for tests, with the {@code keytool} of the JDK. It runs in this
 * process, because a process for each of its steps takes seconds.
 *
 * @param folder for its key store
 */
public record TestAuthority(Path folder) {

  static final Host LOOPBACK = new Host("127.0.0.1");

  private static final String PASSWORD = "secret";

  static {
    // The default is 10,000 rounds of a hash, for each of three keys of each store.
    for (String use : List.of("certPbe", "keyPbe", "mac"))
      System.setProperty("keystore.pkcs12." + use + "IterationCount", "1");
  }

  public static TestAuthority create(Path folder) {
    TestAuthority authority = new TestAuthority(folder);
    run(
        List.of(
            "-genkeypair",
            "-keystore",
            folder.resolve("ca.p12").toString(),
            "-alias",
            "ca",
            "-keyalg",
            "EC",
            "-dname",
            "CN=" + folder.getFileName(),
            "-validity",
            "3650",
            "-ext",
            "bc:c=ca:true",
            "-ext",
            "ku:c=keyCertSign,cRLSign"));
    return authority;
  }

  /**
   * Writes {@code node.key}, {@code node.pem} and {@code ca.pem}.
   *
   * @param uri the name in the certificate
   * @param options further options of {@code keytool -gencert}, for example its validity
   */
  public Path issue(Path into, String uri, String... options) {
    try {
      Files.createDirectories(into);
      Path store = Files.createTempFile(folder, "key", ".p12");
      Files.delete(store);
      String file = store.toString();
      run(
          List.of(
              "-genkeypair",
              "-keystore",
              file,
              "-alias",
              "node",
              "-keyalg",
              "EC",
              "-dname",
              "CN=test"));
      String request = file + ".request";
      run(List.of("-certreq", "-keystore", file, "-alias", "node", "-file", request));
      List<String> signing =
          new ArrayList<>(
              List.of(
                  "-gencert",
                  "-keystore",
                  folder.resolve("ca.p12").toString(),
                  "-alias",
                  "ca",
                  "-rfc",
                  "-infile",
                  request,
                  "-outfile",
                  CertificatePaths.in(into).certificate().toString(),
                  "-ext",
                  "eku=serverAuth,clientAuth",
                  "-ext",
                  "san=uri:" + uri));
      signing.addAll(List.of(options));
      run(signing);
      Files.writeString(CertificatePaths.in(into).authorities(), certificate());
      writeKey(store, CertificatePaths.in(into).key());
      return into;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The session at a node after a handshake with another. */
  public static SSLSession session(Certificates node, Certificates peer) {
    try {
      return Handshake.between(peer.context(), node.context()).server();
    } catch (SSLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The certificate of the CA in PEM format. */
  String certificate() {
    Path file = folder.resolve("ca.pem");
    String store = folder.resolve("ca.p12").toString();
    run(
        List.of(
            "-exportcert", "-keystore", store, "-alias", "ca", "-rfc", "-file", file.toString()));
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void writeKey(Path store, Path file) throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    byte[] key = keys.getKey("node", PASSWORD.toCharArray()).getEncoded();
    Files.writeString(
        file,
        "-----BEGIN PRIVATE KEY-----\n"
            + Base64.getMimeEncoder().encodeToString(key)
            + "\n-----END PRIVATE KEY-----\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private static void run(List<String> arguments) {
    List<String> all = new ArrayList<>(arguments);
    // Without the last option, a failure would end this process.
    all.addAll(List.of("-storepass", PASSWORD, "-storetype", "PKCS12", "-debug"));
    try {
      Class.forName("sun.security.tools.keytool.Main")
          .getMethod("main", String[].class)
          .invoke(null, (Object) all.toArray(String[]::new));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
