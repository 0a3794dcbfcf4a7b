package io.gramme.multijvm;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.client.Tls;
import io.gramme.http.route.RouteTable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * A client without credentials, which tries every port and route of a node.
 *
 * @param host the address of the node
 * @param trusted accepts the certificate of the node, whose CA is public
 */
record AnonymousClient(String host, SSLContext trusted) {

  private static final int HTTP = 8098;
  private static final int PROTOBUF = 8087;
  private static final int REDIS = 6379;
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final byte ERROR = 0;
  private static final byte LIST_BUCKETS = 15;
  private static final byte START_TLS = (byte) 255;

  /** Riak's statuses for a missing user, a missing certificate, and missing TLS. */
  private static final Set<Integer> REFUSALS = Set.of(401, 403, 426);

  private static final List<String> DATA =
      List.of(
          "/buckets?buckets=true",
          "/types/siblings/props",
          "/types/siblings/buckets/carts/keys/zoe",
          "/types/siblings/buckets/carts/keys?keys=true",
          "/types/siblings/buckets/carts/index/$bucket/_",
          "/types/sets/buckets/carts/datatypes/zoe",
          "/buckets/carts/batch",
          "/buckets/carts/changes",
          "/buckets/carts/counters/zoe",
          "/buckets/carts/indexes",
          "/buckets/carts/props",
          "/buckets/carts/ranges",
          "/buckets/carts/records",
          "/riak/carts/zoe");

  static AnonymousClient of(String host, Path authorities) {
    return new AnonymousClient(host, Tls.trusting(authorities).context());
  }

  /**
   * @param ports all at which the node listens
   */
  void assertGetsOnlyHealthChecks(List<Integer> ports) throws IOException, InterruptedException {
    assertThat(ports).contains(HTTP);
    for (int port : ports)
      switch (port) {
        case HTTP -> tryRoutes();
        case PROTOBUF -> tryProtobuf();
        case REDIS -> tryRedis();
        default -> tryAsPeer(port);
      }
  }

  private void tryRoutes() throws IOException, InterruptedException {
    HttpClient client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(trusted).build();
    List<String> served = new ArrayList<>();
    for (String scheme : List.of("http", "https")) {
      assertThat(send(client, "GET", scheme, "/health/live").statusCode()).isEqualTo(200);
      for (String path : Stream.concat(RouteTable.paths().stream(), DATA.stream()).toList())
        for (String method : List.of("GET", "PUT", "POST", "DELETE")) {
          if (path.equals("/ping") || path.startsWith("/health/")) continue;
          HttpResponse<String> response = send(client, method, scheme, path);
          if (!isRefusal(path, response)) served.add(response + " " + response.body());
        }
    }
    assertThat(served).as("responses of %s", host).isEmpty();
  }

  private static boolean isRefusal(String path, HttpResponse<String> response) {
    int status = response.statusCode();
    // The token in its body takes the place of a user.
    if (path.equals("/internal/enrol")) return status >= 400;
    return REFUSALS.contains(status)
        || status == 503 && response.body().contains("serves only the operator");
  }

  private HttpResponse<String> send(HttpClient client, String method, String scheme, String path)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create(scheme + "://" + host + ":" + HTTP + path))
            .timeout(Duration.ofMillis(TIMEOUT_MILLIS))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.noBody())
            .build(),
        BodyHandlers.ofString());
  }

  private void tryProtobuf() throws IOException {
    try (Socket plain = connect(PROTOBUF)) {
      assertThat(exchange(plain, LIST_BUCKETS)).isEqualTo(ERROR);
    }
    try (Socket plain = connect(PROTOBUF)) {
      assertThat(exchange(plain, START_TLS)).isEqualTo(START_TLS);
      assertThat(exchange(encrypt(plain), LIST_BUCKETS)).isEqualTo(ERROR);
    }
  }

  /** Sends a message without a body, and returns the code of the response. */
  private static byte exchange(Socket socket, byte code) throws IOException {
    socket.getOutputStream().write(new byte[] {0, 0, 0, 1, code});
    DataInputStream response = new DataInputStream(socket.getInputStream());
    return response.readNBytes(response.readInt())[0];
  }

  private void tryRedis() throws IOException {
    for (boolean isEncrypted : List.of(false, true))
      for (String command : List.of("GET k", "SET k v", "INFO"))
        try (Socket socket = isEncrypted ? encrypt(connect(REDIS)) : connect(REDIS)) {
          socket.getOutputStream().write((command + "\r\n").getBytes(US_ASCII));
          byte[] reply = new byte[200];
          assertThat(new String(reply, 0, socket.getInputStream().read(reply), US_ASCII))
              .containsPattern("^-(NOAUTH|.*(TLS|serves only the operator))");
        }
  }

  /** A port that admits a peer keeps its connection, so that a read times out. */
  private void tryAsPeer(int port) {
    for (boolean isEncrypted : List.of(false, true))
      assertThatThrownBy(
              () -> {
                try (Socket socket = isEncrypted ? encrypt(connect(port)) : connect(port)) {
                  socket.getOutputStream().write("AKKA\1".getBytes(US_ASCII));
                  socket.getInputStream().readAllBytes();
                  throw new SocketException("closed");
                }
              })
          .as("port %d of %s", port, host)
          .isInstanceOfAny(SocketException.class, SSLException.class);
  }

  private Socket connect(int port) throws IOException {
    Socket socket = new Socket(host, port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private Socket encrypt(Socket plain) throws IOException {
    return trusted.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
  }
}
