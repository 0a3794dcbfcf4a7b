package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gramme.cli.security.CertificateAuthority;
import io.gramme.cli.terminal.PemFile;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.cluster.tls.CertificateSubject;
import io.gramme.storage.journal.PartialJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests to servers with certificates of nodes, which record the credentials. */
@Tag("cluster")
class ConnectionsTest {

  private static final char[] PASSWORD = "memory".toCharArray();
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String OPERATOR = new Credentials("operator", "from disk").header();

  @TempDir private static Path scratch;
  private static CertificateAuthority authority;

  private final List<String> received = new ArrayList<>();
  private final List<HttpServer> servers = new ArrayList<>();
  private Path run;

  @BeforeAll
  static void createCertificates() throws Exception {
    authority = new CertificateAuthority(scratch.resolve("certificates"));
    authority.create(2);
    for (String each : List.of("ann", "bob"))
      authority.issue(CertificateSubject.node(each, List.of()), 1);
  }

  /** Writes the secret of the operator of ann. */
  @BeforeEach
  void createRunDirectory() throws IOException {
    run = Files.createTempDirectory(scratch, "run");
    Files.createDirectories(run.resolve("data/access"));
    Files.writeString(run.resolve("data/access/operator"), "from disk\n");
  }

  @AfterEach
  void stop() {
    servers.forEach(each -> each.stop(0));
  }

  private String serve(HttpServer server) {
    server.createContext(
        "/",
        exchange -> {
          received.add(
              Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                  .orElse("nobody"));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private static InetSocketAddress anyPort() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  private static Path folderOf(String node) {
    return authority.folderOf(CertificateSubject.node(node, List.of()));
  }

  /** Starts a server with the certificate of a node. */
  private String serveAs(String node) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    PemFile file = new PemFile(folderOf(node).resolve("node.pem"));
    Certificate[] chain = {file.certificates().get(0)};
    store.setKeyEntry(
        "node",
        new PemFile(folderOf(node).resolve("node.key")).privateKeyOf(file),
        PASSWORD,
        chain);
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    HttpsServer server = HttpsServer.create(anyPort(), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    return serve(server);
  }

  private LocalNode local(String address) {
    return new LocalNode(
        address,
        Optional.of(CertificatePaths.in(folderOf("ann"))),
        Optional.of(run.resolve("data")));
  }

  private static NodeClient client(Optional<LocalNode> local, ConnectionOptions options) {
    return HttpNodeClient.withTimeout(TIMEOUT, local).with(options);
  }

  private static ConnectionOptions options(Optional<Path> authorities, Optional<Path> secretFile) {
    return new ConnectionOptions(
        Optional.of("https"),
        authorities,
        secretFile.map(each -> "shop"),
        secretFile.map(Path::toString),
        Optional.empty());
  }

  private static void get(NodeClient client, String node) throws NodeUnreachableException {
    assertThat(new NodeSession(client, node).get("/ping").status()).isEqualTo(200);
  }

  @Test
  void sendsSecretOfOperatorToItsNodeOnly() throws Exception {
    String ann = serveAs("ann");
    String bob = serveAs("bob");
    NodeClient client = client(Optional.of(local(ann)), ConnectionOptions.NONE);
    get(client, ann);
    get(client, ann.replace("127.0.0.1", "localhost"));
    get(client, bob);
    assertThat(received).containsExactly(OPERATOR, OPERATOR, "nobody");
  }

  @Test
  void followsFilesThatItsNodeReplaces() throws Exception {
    CertificateAuthority former = new CertificateAuthority(run.resolve("former"));
    former.create(2);
    Path trusted = Files.copy(former.trusted().path(), run.resolve("ca.pem"));
    Files.setLastModifiedTime(trusted, FileTime.fromMillis(1));
    CertificatePaths usual = CertificatePaths.in(folderOf("ann"));
    var files = new CertificatePaths(run, usual.key(), usual.certificate(), trusted);
    String ann = serveAs("ann");
    var node = new LocalNode(ann, Optional.of(files), Optional.of(run.resolve("data")));
    NodeClient client = client(Optional.of(node), ConnectionOptions.NONE);
    assertThatThrownBy(() -> get(client, ann)).hasMessageContaining("no trusted CA");

    Files.write(trusted, Files.readAllBytes(usual.authorities()));
    get(client, ann);
    Path secret = Files.writeString(run.resolve("data/access/operator"), "new\n");
    Files.setLastModifiedTime(secret, FileTime.fromMillis(1));
    get(client, ann);

    assertThat(received).containsExactly(OPERATOR, new Credentials("operator", "new").header());
  }

  @Test
  void sendsNoSecretWhenAnotherNodeHasTheAddress() throws Exception {
    String address = serveAs("bob");
    NodeClient client = client(Optional.of(local(address)), ConnectionOptions.NONE);
    assertThatThrownBy(() -> get(client, address))
        .isInstanceOf(NodeUnreachableException.class)
        .hasMessageContaining("its certificate names gramme:node:bob, not gramme:node:ann");
    assertThat(received).isEmpty();
  }

  @Test
  void sendsNoSecretWithoutTls() throws Exception {
    String address = serve(HttpServer.create(anyPort(), 0));
    LocalNode plain = new LocalNode(address, Optional.empty(), Optional.of(run.resolve("data")));
    get(client(Optional.of(plain), ConnectionOptions.NONE), address);
    ConnectionOptions http =
        new ConnectionOptions(
            Optional.of("http"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    get(client(Optional.of(local(address)), http), address);
    assertThat(received).containsExactly("nobody", "nobody");
  }

  @Test
  void sendsSecretWithoutTlsOnlyToClosedNodeWithoutCertificate() throws Exception {
    String address = serve(HttpServer.create(anyPort(), 0));
    new PartialJournal(run.resolve("data")).set();
    LocalNode plain = new LocalNode(address, Optional.empty(), Optional.of(run.resolve("data")));
    get(client(Optional.of(plain), ConnectionOptions.NONE), address);
    ConnectionOptions http =
        new ConnectionOptions(
            Optional.of("http"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    get(client(Optional.of(local(address)), http), address);
    assertThat(received).containsExactly(OPERATOR, "nobody");
  }

  @Test
  void sendsCredentialsOfUserToAllNodes() throws Exception {
    Path secret = Files.writeString(run.resolve("secret"), "s3:cret\n");
    ConnectionOptions options =
        options(Optional.of(authority.trusted().path()), Optional.of(secret));
    String ann = serveAs("ann");
    NodeClient client = client(Optional.of(local(ann)), options);
    get(client, ann);
    get(client, serveAs("bob"));
    String shop = new Credentials("shop", "s3:cret").header();
    assertThat(received).containsExactly(shop, shop);
  }

  @Test
  void namesOptionWhenAuthorityIsUnknown() throws Exception {
    String address = serveAs("ann");
    NodeClient client = client(Optional.empty(), options(Optional.empty(), Optional.empty()));
    assertThatThrownBy(() -> get(client, address))
        .isInstanceOf(NodeUnreachableException.class)
        .hasMessageContaining("--ca FILE");
    assertThat(received).isEmpty();
  }

  @Test
  void readsRunDirectoryOfNode() throws Exception {
    assertThat(LocalNode.in(run)).isEmpty();
    Files.writeString(run.resolve("address"), "127.0.0.1:8098\n");
    assertThat(LocalNode.in(run))
        .contains(new LocalNode("127.0.0.1:8098", Optional.empty(), Optional.empty()));
    Files.writeString(run.resolve("tls-dir"), folderOf("ann") + "\n");
    Files.writeString(run.resolve("data-dir"), run.resolve("data") + "\n");
    assertThat(LocalNode.in(run)).contains(local("127.0.0.1:8098"));
  }
}
