package io.gramme.drill;

import static java.util.stream.Collectors.joining;

import io.gramme.cluster.tls.RingKeyFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Stops, starts, moves, adds and removes members. */
final class MemberSteps {

  private static final int MOST_MEMBERS = 4;

  private MemberSteps() {}

  static void stop(Scene scene) {
    String id = scene.victim();
    scene.site().stop(List.of(scene.ring().members.get(id)));
    scene.ring().onStopped(id);
    scene.site().keepDisk(scene.ring(), id, scene.world().newPath("disk"));
  }

  /** Moves one member or all to other addresses. They can get those of each other. */
  static void move(Scene scene) {
    Ring ring = scene.ring();
    Map<String, Host> moved = new TreeMap<>();
    if (scene.is("one")) moved.put(scene.victim(), ring.spareHost(scene.random()));
    else {
      Iterator<Host> hosts = Dice.some(scene.random(), Site.HOSTS, ring.site.hosts).iterator();
      ring.members.keySet().forEach(id -> moved.put(id, hosts.next()));
    }
    ring.site.stop(moved.keySet().stream().map(ring.members::get).toList());
    Path transit = scene.world().newPath("transit");
    moved.keySet().forEach(id -> Folders.move(ring.members.get(id).data(), transit.resolve(id)));
    moved.forEach((id, host) -> Folders.move(transit.resolve(id), host.data()));
    scene.note("move the data directories of %s", moved.keySet());
    ring.members.putAll(moved);
    scene.enrolment().start(moved);
    ring.onWhole();
  }

  /** Adds a fourth member, or removes one of four. */
  static void resize(Scene scene) {
    Ring ring = scene.ring();
    boolean isStaged = scene.is("commit") || !ring.isWhole();
    if (ring.members.size() == MOST_MEMBERS) {
      String id = scene.one(ring.running());
      if (isStaged) {
        scene.atRing("leave %s", id).requireDone();
        commitWithAll(scene);
      }
      Host host = ring.members.remove(id);
      if (!isStaged) nameMembers(scene, ring.host());
      retire(scene, host);
      return;
    }
    String id = ring.newId();
    Host host = startNew(scene, id);
    if (isStaged) commitWithAll(scene);
    Host member = ring.host();
    ring.members.put(id, host);
    if (!isStaged) nameMembers(scene, member);
  }

  /** Replaces a member by a node with a new id. The stopped member counts as dead. */
  static void replace(Scene scene) {
    Ring ring = scene.ring();
    String old = scene.victim();
    String id = ring.newId();
    Host host = startNew(scene, id);
    scene.world().commands.at(ring).run("clear").requireDone();
    scene.atRing("replace %s %s", old, host.address()).requireDone();
    Outcome commit =
        commit(
            scene,
            refusal ->
                !ring.isWhole() && refusal.says("would be lost") && !refusal.says("is to join"));
    if (!commit.isDone()) {
      // For a dead node, "Replace a dead node" asks for the force after this objection.
      commit.requireRefusal("bring back the node");
      ring.losses.onWarningOfLoss(
          ring.onlyOn(old).stream().filter(it -> commit.says(it.bucket().inWarnings())).toList());
      for (Key key : ring.onlyOn(old))
        ring.losses.permit(key, Losses.Row.FORCED_REMOVAL, Permitted.ABSENT);
      scene.world().commands.at(ring).run("commit --force").requireDone();
    }
    ring.members.put(id, host);
    ring.onWhole();
    retire(scene, ring.members.remove(old));
  }

  /** Starts a node, which stages its join: with a token, or with the key file and seeds. */
  private static Host startNew(Scene scene, String id) {
    Host host = scene.ring().spareHost(scene.random());
    scene.ring().keys.putOnDisk(id, List.of());
    scene.enrolment().launch(Map.of(id, host));
    if (!scene.enrolment().enrol(id, host))
      Waiting.until(() -> {
        Outcome staged = scene.world().commands.at(scene.ring()).look("changes");
        Fault.require(staged.says(id), "%s stages no join: %s", id, staged);
      });
    return host;
  }

  private static void nameMembers(Scene scene, Host member) {
    String all = scene.ring().members.values().stream().map(Host::address).collect(joining(" "));
    scene.world().commands.on(member).run("resize %s --drain 0 --timeout 90", all).requireDone();
  }

  /** A plan objects while a member is stopped. Its remedy is to start that member. */
  private static void commitWithAll(Scene scene) {
    Optional<String> stopped = scene.ring().stopped();
    if (stopped.isPresent()) {
      commit(scene, refusal -> refusal.says(stopped.get())).requireRefusal("start it");
      scene.enrolment().startStopped();
    }
    commit(scene, any -> false);
  }

  /** Repeats a commit while its objections can pass, as that to a node that has just started. */
  private static Outcome commit(Scene scene, Predicate<Outcome> isLasting) {
    Commands commands = scene.world().commands.at(scene.ring());
    AtomicReference<Outcome> last = new AtomicReference<>();
    Waiting.until(() -> {
      last.set(commands.run("commit"));
      if (!isLasting.test(last.get())) last.get().requireDone();
    });
    return last.get();
  }

  /** Stops a former member when the ring has settled, and it has no hints to deliver. */
  private static void retire(Scene scene, Host host) {

    new Settling(scene.world(), scene.ring()).await();
    if (scene.site().isRunning(host)) {
      Waiting.until(() -> Response.document(host, "/health/may-stop"));
      Path key = RingKeyFile.in(host.data()).path();
      Waiting.until(() -> Fault.require(Files.notExists(key), "a former member keeps %s", key));
      Strangers.requireClosed(host);
    }
    scene.site().wipe(host);
  }
}
