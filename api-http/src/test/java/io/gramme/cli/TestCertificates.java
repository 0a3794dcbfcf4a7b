package io.gramme.cli;

import io.gramme.cli.security.CertificateAuthority;
import io.gramme.cli.terminal.PemFile;
import io.gramme.cluster.tls.CertificateSubject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;

/** Certificates for tests, as {@code gramme cert} creates them. */
public final class TestCertificates {

  private static final int DAYS = 10;

  private final CertificateAuthority authority;
  private final Map<CertificateSubject, Path> issued = new ConcurrentHashMap<>();

  private TestCertificates(CertificateAuthority authority) {
    this.authority = authority;
  }

  /** The CA of this process. No test changes its files. */
  public static TestCertificates shared() {
    return Shared.INSTANCE;
  }

  private static final class Shared {
    static final TestCertificates INSTANCE =
        create(
            checked(() ->
                Files.createTempDirectory(Path.of("target").toAbsolutePath(), "certificates")));
  }

  /** Creates another CA. */
  public static TestCertificates create(Path folder) {
    CertificateAuthority authority = new CertificateAuthority(folder);
    return checked(() -> {
      authority.create(DAYS);
      return new TestCertificates(authority);
    });
  }

  /** The setting for the folder of the certificate of a node. */
  public String ofNode(String id) {
    return "gramme.tls.dir = \"" + issue(CertificateSubject.node(id, List.of())) + "\"\n";
  }

  /** The folder of the certificate of a user. */
  public Path ofUser(String name) {
    return issue(CertificateSubject.user(name));
  }

  private Path issue(CertificateSubject subject) {
    return issued.computeIfAbsent(subject, it -> checked(() -> authority.issue(it, DAYS).folder()));
  }

  /** A client without a certificate. */
  public SSLContext client() {
    return checked(this::context);
  }

  /** A client with the certificate in a folder. */
  public SSLContext client(Path user) {
    X509Certificate[] chain =
        new PemFile(user.resolve("user.pem")).certificates().toArray(X509Certificate[]::new);
    PrivateKey key =
        new PemFile(user.resolve("user.key")).privateKeyOf(new PemFile(user.resolve("user.pem")));
    return checked(() -> context(new FixedKey(chain, key)));
  }

  private SSLContext context(KeyManager... own) throws GeneralSecurityException, IOException {
    KeyStore trusted = emptyStore();
    trusted.setCertificateEntry("ca", authority.trusted().certificates().get(0));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own, trust.getTrustManagers(), null);
    return context;
  }

  /** Sends its certificate also to a server that does not know its CA, as curl does. */
  private static final class FixedKey extends X509ExtendedKeyManager {

    private static final String ALIAS = "user";

    private final X509Certificate[] chain;
    private final PrivateKey key;

    FixedKey(X509Certificate[] chain, PrivateKey key) {
      this.chain = chain;
      this.key = key;
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return ALIAS;
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return ALIAS;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return chain;
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private interface Creation<T> {
    T create() throws GeneralSecurityException, IOException;
  }

  private static <T> T checked(Creation<T> creation) {
    try {
      return creation.create();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
