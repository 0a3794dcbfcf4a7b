package io.gramme.process;

import static org.awaitility.Awaitility.await;

import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** Nodes in this process that keep their HTTP port when they restart, with any data directory. */
final class LocalNodes {

  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, Integer> arteryPorts = new HashMap<>();
  private final List<WholeNode> running = new ArrayList<>();
  private int replicas = 3;
  private String reaping = "";

  static ConditionFactory waiting() {
    return await().atMost(Duration.ofMinutes(1));
  }

  /** Sets the N of the ring that later starts create. */
  void useReplicas(int count) {
    replicas = count;
  }

  /** Lets later starts reap a tombstone within seconds. */
  void reapQuickly() {
    reaping = "\ngramme.tombstones { grace = 1s, reap-delay = 1s, scan-every = 1s }";
  }

  /** Gives all later starts of a node the same 16 Artery ports, as on a real host. */
  void keepArteryPortsOf(String id) {
    arteryPorts.put(id, ReservedPorts.next());
  }

  /** Starts a node with the directory of its name in a folder. Its seed is ann. */
  WholeNode start(Path folder, String id) throws Exception {
    String settings =
        "gramme { node.id = %s, http.port = %d, ring.replicas = %d, seeds = [\"127.0.0.1:%d\"] }"
            .formatted(id, port(id), replicas, port("ann"));
    if (arteryPorts.containsKey(id))
      settings += "\ngramme.artery.base-port = " + arteryPorts.get(id);
    WholeNode node = WholeNode.withoutRing(folder.resolve(id), settings + reaping);
    running.add(node);

    return node;
  }

  /** Gives the next start another port. A node that restarts itself leaves its port open. */
  void move(String id) {
    ports.remove(id);
  }

  private int port(String id) {
    return ports.computeIfAbsent(id, any -> WholeNode.freePort());
  }

  /** Creates a ring of the running nodes. */
  void createRing() {
    String members =
        running.stream()
            .map(WholeNode::address)
            .collect(Collectors.joining("\",\"", "{\"members\":[\"", "\"]}"));
    waiting().until(() -> running.get(0).post("/admin/ring/create", members).statusCode() == 200);
    awaitReady();
  }

  void awaitReady() {
    for (WholeNode node : running)
      waiting().until(() -> node.get("/health/ready").statusCode() == 200);
  }

  static NodeSelf self(WholeNode node) throws Exception {
    byte[] body = node.get("/internal/self").body().getBytes(StandardCharsets.UTF_8);
    return Documents.parse(body).flatMap(it -> Documents.tryRead(it, NodeSelf.class)).orElseThrow();
  }

  void stop(WholeNode node) throws Exception {
    running.remove(node);
    node.stop();
  }

  void stopAll() throws Exception {
    for (WholeNode node : List.copyOf(running)) stop(node);
  }
}
