package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cluster.tls.RingKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Replaces the user of the clients, and the ring key. */
final class SecuritySteps {

  private static final String OF_CLIENTS = "get,put,delete,index";

  private SecuritySteps() {}

  /** Adds the user with which the clients work from now on. */
  static void addClientUser(World world, Ring ring, String name) {
    ring.login = Login.add(world, ring, name, OF_CLIENTS);
    world.logins.add(ring.login);
    Folders.write(ring.keys.authorities, Folders.read(ring.login.authorities()));
  }

  static void replaceUser(Scene scene) {
    Login old = scene.ring().login;
    addClientUser(scene.world(), scene.ring(), "shop-" + scene.world().newText());
    scene.atRing("user remove %s", old.name()).requireDone();
  }

  /** Both variants begin a rotation, or repeat the beginning of one that is under way. */
  static void rotate(Scene scene) {
    Ring ring = scene.ring();
    if (ring.keys.file.isPresent()) {
      scene.atRing("secure rotate").requireRefusal("ring-key-file");
      rotateInFile(scene, ring.keys.file.get());
      return;
    }
    if (scene.is("begin") || !ring.keys.isRotating()) begin(scene);
    if (scene.is("finish")) finish(scene);
  }

  private static void begin(Scene scene) {
    Ring ring = scene.ring();
    List<String> before = ring.keys.current;
    scene.atRing("secure rotate").requireDone();
    List<String> keys = printedKeys(scene.world().commands.at(ring));
    Fault.require(
        keys.size() == 2 && keys.subList(0, before.size()).equals(before),
        "secure rotate has changed %s into %s",
        before,
        keys);
    onRotated(ring, keys);
    giveClientsCa(scene.world(), ring, scene.one(ring.running()));
  }

  private static void finish(Scene scene) {
    Ring ring = scene.ring();
    Enrolment enrolment = scene.enrolment();
    String oldToken = enrolment.token();
    Outcome finish = scene.atRing("secure rotate --finish").requireDone();
    Fault.require(ring.stopped().stream().allMatch(finish::says), "no warning: %s", finish);
    onRotated(ring, List.of(ring.keys.current.get(1)));
    List<String> keys = printedKeys(scene.world().commands.at(ring));
    Fault.require(keys.equals(ring.keys.current), "the rotation has left %s", keys);
    refuseAtNewNode(scene, oldToken);
  }

  /** The operator tries a token from before the rotation at a new node. */
  private static void refuseAtNewNode(Scene scene, String token) {
    Host host = scene.ring().spareHost(scene.random());
    Enrolment enrolment = scene.enrolment();
    enrolment.launch(Map.of("late", host));
    enrolment.requireRefusal(host, token, "Create a new one");
    scene.site().wipe(host);
  }

  private static void onRotated(Ring ring, List<String> keys) {
    ring.keys.current = keys;
    ring.running().forEach(id -> ring.keys.putOnDisk(id, keys));
  }

  private static void rotateInFile(Scene scene, Path file) {
    KeyModel keys = scene.ring().keys;
    if (!keys.isRotating()) {
      supply(scene, file, List.of(keys.current.get(0), RingKey.create().text()));
      giveClientsCa(scene.world(), scene.ring(), scene.one(scene.ring().running()));
    }
    if (scene.is("begin")) return;
    supply(scene, file, List.of(keys.current.get(1), keys.current.get(0)));
    awaitRenewedConnections(scene.ring());
    supply(scene, file, List.of(keys.current.get(0)));
  }

  private static void supply(Scene scene, Path file, List<String> keys) {
    Ring ring = scene.ring();
    scene.note("write %s into %s", keys, file);
    Path next = scene.world().newPath("ring-key");
    Folders.write(next, keys);
    Folders.replace(next, file);
    ring.keys.current = keys;
    List<String> names = keys.stream().map(it -> new RingKey(it).name()).toList();
    for (String id : ring.running())
      Waiting.until(() -> {
        JsonNode read = tlsOf(ring, id).path("ring_keys").path("names");
        Fault.require(
            read.valueStream().map(JsonNode::asText).toList().equals(names),
            "%s does not read its key file",
            id);
      });
  }

  /** The manual gives them a minute. */
  private static void awaitRenewedConnections(Ring ring) {
    for (String id : ring.running())
      Waiting.until(() ->
          Fault.require(
              tlsOf(ring, id).path("encrypted_peers").asInt() >= ring.running().size() - 1,
              "%s does not renew its connections",
              id));
  }

  private static JsonNode tlsOf(Ring ring, String id) {
    return Response.document(ring.host(id), "/internal/self").path("tls");
  }

  static List<String> printedKeys(Commands commands) {
    return commands.run("secure key").requireDone().out().lines().toList();
  }

  static void giveClientsCa(World world, Ring ring, String id) {
    Outcome ca = world.commands.on(ring.host(id)).run("ca").requireDone();
    Folders.write(ring.keys.authorities, ca.out().lines().toList());
  }
}
