package io.gramme.bench.load;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The cost of waiting watches for a ring that has no other requests. Each connection of a scenario
 * watches a key of its own.
 */
record Watches(List<LoadedNode> nodes, Scenario scenario) {

  /** The longest wait that a node accepts. */
  static final Duration WAIT = Duration.ofSeconds(60);

  /** The time in which the nodes end the watches of the previous turn. */
  private static final Duration CLOSING = Duration.ofMillis(500);

  /**
   * One turn.
   *
   * @param percentOfCore the CPU time of all nodes, as a share of the elapsed time
   * @param ended the number of watches that received a response, and so did not wait
   */
  record Cost(double percentOfCore, long ended) {}

  Cost without() throws InterruptedException {
    return new Cost(percentOfCore(CLOSING), 0);
  }

  /** The watches end with their connections. */
  Cost with() throws IOException, InterruptedException {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int key = 0; key < scenario.connections(); key++) {
        LoadedNode target = nodes.get(key % nodes.size());
        byte[] request = request(target, key);
        Socket socket = new Socket(target.node().host(), target.node().port());
        sockets.add(socket);
        socket.getOutputStream().write(request);
      }
      double percent = percentOfCore(scenario.warmup());
      long ended = 0;
      for (Socket socket : sockets) if (socket.getInputStream().available() > 0) ended++;
      return new Cost(percent, ended);
    } finally {
      for (Socket socket : sockets) socket.close();
    }
  }

  private byte[] request(LoadedNode target, int key) throws IOException {
    String path = scenario.bucketPath() + "/keys/" + Request.Kind.READ.keyPrefix() + key;
    HttpURLConnection read = target.open(path);
    read.setRequestProperty("Accept", "*/*");
    try (InputStream value = read.getInputStream()) {
      value.readAllBytes();
    }
    return "GET %s?wait=%d HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: %s\r\n\r\n"
        .formatted(path, WAIT.toMillis(), read.getHeaderField("ETag"))
        .getBytes(StandardCharsets.US_ASCII);
  }

  private double percentOfCore(Duration unmeasured) throws InterruptedException {
    Thread.sleep(unmeasured.toMillis());
    long cpuMicros = LoadedNode.cpuMicros(nodes);
    long beginNanos = System.nanoTime();
    Thread.sleep(scenario.length().toMillis());
    double elapsedMicros = (System.nanoTime() - beginNanos) / 1e3;
    return 100 * (LoadedNode.cpuMicros(nodes) - cpuMicros) / elapsedMicros;
  }
}
