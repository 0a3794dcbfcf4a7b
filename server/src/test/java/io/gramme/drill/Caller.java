package io.gramme.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.gramme.cli.terminal.PemFile;
import io.gramme.cluster.access.User;
import io.gramme.cluster.tls.Authorities;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.cluster.tls.KeyWithChain;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * The sender of a request of the drill.
 *
 * @param sockets empty for http
 * @param login a name, a colon and a secret; empty without credentials
 */
record Caller(Optional<SSLSocketFactory> sockets, String login) {

  static final Caller PLAIN = new Caller(Optional.empty(), "");

  /** By the content of their files. The JDK reuses a connection only with the same factory. */
  private static final Cache<List<List<String>>, SSLSocketFactory> FACTORIES =
      CacheBuilder.newBuilder().maximumSize(200).build();

  /** Trusts the CAs in a file, and has no credentials. */
  static Caller trusting(Path authorities) {
    return new Caller(Optional.of(factory(authorities, Optional.empty())), "");
  }

  /** Has the files of a node. One that has left its ring keeps only the operator's secret. */
  static Caller operatorOf(Host host) {
    CertificatePaths files = host.certificates();
    Optional<CertificatePaths> own = Optional.of(files).filter(it -> Files.exists(it.key()));
    String secret = Folders.read(host.data().resolve("access/operator")).get(0);
    return new Caller(Optional.of(factory(files.authorities(), own)), "")
        .as(User.OPERATOR.name(), secret);
  }

  Caller as(String user, String secret) {
    return new Caller(sockets, user + ":" + secret);
  }

  HttpURLConnection open(String address, String path) throws IOException {
    String scheme = sockets.isPresent() ? "https://" : "http://";
    var http = (HttpURLConnection) URI.create(scheme + address + path).toURL().openConnection();
    sockets.ifPresent(it -> ((HttpsURLConnection) http).setSSLSocketFactory(it));
    if (!login.isEmpty())
      http.setRequestProperty(
          "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    return http;
  }

  private static SSLSocketFactory factory(Path authorities, Optional<CertificatePaths> own) {
    List<String> certificate = own.map(it -> Folders.read(it.certificate())).orElse(List.of());
    return FACTORIES
        .asMap()
        .computeIfAbsent(
            List.of(Folders.read(authorities), certificate), any -> newFactory(authorities, own));
  }

  private static SSLSocketFactory newFactory(Path authorities, Optional<CertificatePaths> own) {
    try {
      KeyManager[] keys = own.isPresent() ? keysOf(own.get()) : new KeyManager[0];
      TrustManager trust = new Authorities(new PemFile(authorities).certificates()).trustManager();
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, new TrustManager[] {trust}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new Fault("the files beside %s are unusable: %s", authorities, e);
    }
  }

  private static KeyManager[] keysOf(CertificatePaths files) throws GeneralSecurityException {
    PemFile chain = new PemFile(files.certificate());
    var key = new KeyWithChain(new PemFile(files.key()).privateKeyOf(chain), chain.certificates());
    return new KeyManager[] {key.manager()};
  }
}
