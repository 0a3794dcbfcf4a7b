package io.gramme.soak;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;

/** The HTTP ports of the nodes, which have numbers from 1. It repeats no write. Thread-safe. */
final class Nodes {

  static final int COUNT = 5;

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final int firstPort;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .executor(Runnable::run)
          .build();

  Nodes(int firstPort) {
    this.firstPort = firstPort;
  }

  /** The id of a node in the ring. */
  static String id(int node) {
    return "n" + node;
  }

  String address(int node) {
    return "127.0.0.1:" + (firstPort + node - 1);
  }

  HttpRequest.Builder request(int node, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + address(node) + path))
        .timeout(TIMEOUT)
        .header("Accept", "application/json");
  }

  Response get(int node, String path) throws InterruptedException {
    return send(request(node, path));
  }

  Response post(int node, String path, String json) throws InterruptedException {
    return send(withJson(request(node, path), "POST", json));
  }

  static HttpRequest.Builder withJson(HttpRequest.Builder request, String method, String json) {
    return request
        .header("Content-Type", "application/json")
        .method(method, BodyPublishers.ofString(json));
  }

  Response send(HttpRequest.Builder request) throws InterruptedException {
    try {
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Response(response.statusCode(), response.headers(), response.body());
    } catch (ConnectException e) {
      return Response.absent(Response.NOT_CONNECTED, e);
    } catch (IOException e) {
      return Response.absent(Response.MISSING, e);
    }
  }
}
