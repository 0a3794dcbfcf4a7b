package io.gramme.fuzz;

import io.gramme.bench.http.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The health of a node.
 *
 * @param internalErrors the number of internal errors of both ports since its start; -1 if the node
 *     does not respond
 */
record NodeHealth(Node node, long internalErrors) {

  private static final String METRIC = "gramme_http_internal_errors_total ";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** Reads the health of each node. */
  static List<NodeHealth> of(List<Node> nodes) throws InterruptedException {
    List<NodeHealth> all = new ArrayList<>();
    for (Node node : nodes) all.add(new NodeHealth(node, internalErrors(node)));
    return all;
  }

  /** The nodes that ended, restarted, or had an internal error between two checks. */
  static List<String> faults(List<NodeHealth> before, List<NodeHealth> after) {
    List<String> faults = new ArrayList<>();
    for (int i = 0; i < after.size(); i++) {
      NodeHealth now = after.get(i);
      long errors = now.internalErrors - before.get(i).internalErrors;
      if (now.internalErrors < 0) faults.add(now.node + " does not respond");
      else if (errors < 0) faults.add(now.node + " has restarted");
      else if (errors > 0)
        faults.add(now.node + " had " + errors + " internal errors; see its log");
    }
    return faults;
  }

  private static long internalErrors(Node node) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + node + "/metrics")).timeout(TIMEOUT).build();
    try {
      HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
      return response
          .body()
          .lines()
          .filter(line -> line.startsWith(METRIC))
          .map(line -> (long) Double.parseDouble(line.substring(METRIC.length())))
          .findFirst()
          .orElse(-1L);
    } catch (IOException e) {
      return -1;
    }
  }
}
