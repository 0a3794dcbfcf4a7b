package io.gramme.drill;

import io.gramme.cluster.tls.RingKeyFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts the nodes of a ring, and gives a token to those that lack its key by the model. A node
 * that has lost the key for another reason thus fails the audit.
 */
record Enrolment(World world, Ring ring) {

  /** Starts members. One that needs a token waits for it until a member with the key runs. */
  void start(Map<String, Host> members) {
    launch(members);
    enrolMembers();
  }

  /** Starts nodes, and gives them no token. */
  void launch(Map<String, Host> nodes) {
    ring.site.start(nodes, ring.keys.file);
    for (Host host : nodes.values()) {
      // The script waits for this too. The command line would pause for whole seconds.
      Waiting.until(() ->
          Fault.require(
              Response.document(host, "/internal/self").has("ring_epoch"),
              "%s does not read its journal",
              host.name()));
      Strangers.requireClosed(host);
    }
  }

  /** Starts the stopped member. If its key was dropped meanwhile, it must name the remedy. */
  void startStopped() {
    String id = ring.stopped().orElseThrow();
    launch(Map.of(id, ring.host(id)));
    if (ring.keys.needsToken(id) && !ring.keys.current.contains(ring.keys.onDisk(id).get(0)))
      Waiting.until(() -> {
        Response ready = Response.get(ring.host(id), "/health/ready");
        Fault.require(ready.body().contains("join TOKEN"), "%s names no remedy: %s", id, ready);
      });
    enrolMembers();
    ring.onWhole();
  }

  /** Takes the key that a node has created for that of the ring. */
  void beginAt(String id) {
    ring.keys.current = SecuritySteps.printedKeys(world.commands.on(ring.host(id)));
    ring.keys.putOnDisk(id, ring.keys.current);
    SecuritySteps.giveClientsCa(world, ring, id);
  }

  void enrolMembers() {
    if (holder().isEmpty()) return;
    ring.members.forEach((id, host) -> {
      if (ring.site.isRunning(host)) enrol(id, host);
    });
  }

  /** Returns whether the node has needed a token. */
  boolean enrol(String id, Host host) {
    if (!ring.keys.needsToken(id)) return false;
    world.commands.on(host).run("join %s", token()).requireDone();
    ring.keys.putOnDisk(id, ring.keys.current);
    return true;
  }

  /** Requires that a node refuses a token, and keeps its key. */
  void requireRefusal(Host host, String token, String reason) {
    List<String> before = Folders.read(RingKeyFile.in(host.data()).path());
    world.commands.on(host).run("join %s", token).requireRefusal(reason);
    Fault.require(
        before.equals(Folders.read(RingKeyFile.in(host.data()).path())),
        "a refused token has changed the key of %s",
        host.name());
  }

  String token() {
    Outcome token = world.commands.on(holder().orElseThrow()).run("token --json").requireDone();
    return Response.parse(token.out()).path("token").asText();
  }

  private Optional<Host> holder() {
    return ring.members.keySet().stream()
        .filter(id -> !ring.keys.needsToken(id))
        .map(ring::host)
        .filter(ring.site::isRunning)
        .findFirst();
  }
}
