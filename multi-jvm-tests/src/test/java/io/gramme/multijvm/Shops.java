package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Processes of the shop of one framework. Each request goes to the next one. */
final class Shops implements AutoCloseable {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final List<LocalServer> servers = new ArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();

  /** Starts one process for each of these Redis ports, and waits until they listen. */
  static Shops start(Framework framework, List<Integer> redisPorts, int database)
      throws IOException {
    Shops shops = new Shops();
    Ports ports = Ports.free();
    try {
      for (int i = 0; i < redisPorts.size(); i++) {
        int port = ports.http(i);
        var command =
            new ProcessBuilder(framework.command(port)).directory(framework.folder().toFile());
        String url = "redis://127.0.0.1:" + redisPorts.get(i) + "/" + database;
        command.environment().put("REDIS_URL", url);
        command.environment().put("PORT", Integer.toString(port));
        command.environment().put("RAILS_ENV", "production");
        shops.servers.add(LocalServer.start(framework + "-" + port, command, port));
      }
      shops.servers.forEach(LocalServer::awaitListening);
      return shops;
    } catch (IOException | RuntimeException e) {
      shops.close();
      throw e;
    }
  }

  /** A browser without a cookie. */
  Visitor visitor() {
    return new Visitor("");
  }

  @Override
  public void close() {
    servers.forEach(LocalServer::close);
  }

  /** A browser that keeps its cookie forever, so that only the server can end a session. */
  final class Visitor {

    private String cookie;

    private Visitor(String cookie) {
      this.cookie = cookie;
    }

    /** Another browser with the current cookie. */
    Visitor copy() {
      return new Visitor(cookie);
    }

    String cookie() {
      return cookie;
    }

    /** Returns the body of a request that must succeed. */
    String get(String path) {
      HttpResponse<String> response = send(path);
      assertThat(response.statusCode())
          .as("%s: %s; see target/servers", response.uri(), response.body())
          .isEqualTo(200);
      return response.body();
    }

    HttpResponse<String> send(String path) {
      int port = servers.get(requests.getAndIncrement() % servers.size()).port();
      var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
      if (!cookie.isEmpty()) request.header("Cookie", cookie);
      try {
        var response = HTTP.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
        response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";")[0]);
        return response;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted", e);
      }
    }
  }
}
