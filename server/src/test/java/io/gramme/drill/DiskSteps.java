package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.process.RunningDisk;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Gives a member an empty disk, an old one, or a restored one. */
final class DiskSteps {

  private static final String PERMIT = "voter-permit";

  private DiskSteps() {}

  static void wipe(Scene scene) {
    String id = scene.victim();
    if (scene.is("snapshot") && scene.ring().isWhole()) {
      Site.Disk snapshot = snapshot(scene, id);
      scene.note("write the keys of %s", id);
      for (Key key : scene.ring().keysOf(id)) scene.client().write(key, scene.world().newText());
      awaitLaterSyncMark(scene.ring(), snapshot);
      startMemberFrom(scene, snapshot);
      requireNewPermit(scene.ring(), snapshot);
      return;
    }
    scene.site().stop(List.of(scene.ring().members.get(id)));
    scene.site().keepDisk(scene.ring(), id, scene.world().newPath("disk"));
    startEmpty(scene, id);
  }

  /** Copies the disk of a running member. */
  static Site.Disk snapshot(Scene scene, String id) {
    Site.Disk disk = scene.ring().diskOf(id, scene.world().newPath("disk"));
    scene.note("take a snapshot of %s while it runs", id);
    RunningDisk original = new RunningDisk(scene.ring().members.get(id).data());
    Waiting.until(() -> Fault.require(original.copyTo(disk.folder()), "%s keeps writing", id));
    return disk;
  }

  /** By Guarantees, peers miss a snapshot that lacks only the last seconds. */
  static void awaitLaterSyncMark(Ring ring, Site.Disk disk) {
    String id = disk.id();
    String directory =
        Response.document(ring.host(id), "/internal/self").path("directory").asText();
    long copied = new RunningDisk(disk.folder()).syncMarkOf(directory);
    for (Host host : ring.members.values())
      Waiting.until(() ->
          Fault.require(
              new RunningDisk(host.data()).syncMarkOf(directory) > copied,
              "%s does not learn that %s has written",
              host.name(),
              id));
  }

  /** A snapshot has forgotten its latest votes and changes, so it must not continue either. */
  static void requireNewPermit(Ring ring, Site.Disk snapshot) {
    List<String> copied = permitIn(snapshot.folder());
    Path data = ring.members.get(snapshot.id()).data();
    Waiting.until(() ->
        Fault.require(
            copied.isEmpty() || !copied.equals(permitIn(data)),
            "%s keeps the permit of its snapshot",
            snapshot.id()));
  }

  private static List<String> permitIn(Path data) {
    try {
      return Folders.read(data.resolve(PERMIT));
    } catch (UncheckedIOException missing) {
      return List.of();
    }
  }

  /** The disks of the stopped member; otherwise those of all members, and of former ones. */
  static List<Site.Disk> oldDisksFor(Ring ring) {
    return ring.site.oldDisks.stream()
        .filter(disk -> ring.stopped().map(disk.id()::equals).orElse(true))
        .filter(disk -> ring.members.containsKey(disk.id()) || disk.history().equals(ring.history))
        .toList();
  }

  static boolean hasRestoredDisk(Ring ring) {
    return ring.site.restored.filter(oldDisksFor(ring)::contains).isPresent();
  }

  static void startOld(Scene scene) {
    List<Site.Disk> disks = oldDisksFor(scene.ring());
    Site.Disk latest =
        scene.site().restored.filter(disks::contains).orElse(disks.get(disks.size() - 1));
    Site.Disk disk = scene.is("latest") ? latest : scene.one(disks);
    scene.site().restored = scene.site().restored.filter(it -> it != disk);
    if (scene.ring().members.containsKey(disk.id())) startMemberFrom(scene, disk);
    else startFormerMember(scene, disk);
  }

  /**
   * Restores the directory of one member: from a fresh backup, or from its last one. With {@code
   * later}, the directory waits among the old disks.
   */
  static void restore(Scene scene) {
    Ring ring = scene.ring();
    String id = scene.is("later") ? scene.one(ring.running()) : scene.victim();
    if (!scene.is("last") && ring.running().contains(id)) BackupSteps.backUpOne(scene, id);
    Optional<Site.Disk> disk = restoreLast(scene, id);
    if (scene.is("later")) {
      disk.ifPresent(ring.site.oldDisks::add);
      ring.site.restored = disk;
    } else if (disk.isPresent()) startMemberFrom(scene, disk.get());
    else startEmpty(scene, id);
  }

  static Optional<Site.Disk> restoreLast(Scene scene, String id) {
    return scene.world().backups.newestOf(id).flatMap(it -> unpack(scene, it));
  }

  /** Empty if the backup is too old. The remedy is an empty disk. */
  private static Optional<Site.Disk> unpack(Scene scene, Backup backup) {
    Path folder = scene.world().newPath("disk");
    Outcome restore =
        scene.world().commands.run("restore --from %s --data %s", backup.file(), folder);
    if (restore.isDone()) return Optional.of(backup.restoredIn(folder));
    restore.requireRefusal("empty data directory");
    Fault.require(Folders.walk(folder).size() <= 1, "files are left after %s", restore);
    return Optional.empty();
  }

  private static void startEmpty(Scene scene, String id) {
    start(scene, id, emptyHost(scene, id), List.of());
  }

  private static void startMemberFrom(Scene scene, Site.Disk disk) {
    Ring ring = scene.ring();
    Optional<Ring> owner = scene.otherSite().ring.filter(it -> it.history.equals(disk.history()));
    if (owner.isPresent() && !owner.get().running().contains(disk.id())) {
      // This start would move the stopped member of the other ring, which is another step.
      startEmpty(scene, disk.id());
      return;
    }
    Host host = emptyHost(scene, disk.id());
    install(scene, disk, host, true);
    if (disk.history().equals(ring.history)) {
      start(scene, disk.id(), host, List.of(disk));
      return;
    }
    startForeign(scene, disk, host, owner);
    ring.site.wipe(host);
    start(scene, disk.id(), host, List.of());
  }

  /** Only a ring with the same key can name a disk of another history. No token lets it in. */
  private static void startForeign(Scene scene, Site.Disk disk, Host host, Optional<Ring> owner) {
    Ring ring = scene.ring();
    // A token must come from another member.
    ring.keys.putOnDisk(disk.id(), List.of());
    Enrolment enrolment = scene.enrolment();
    enrolment.launch(Map.of(disk.id(), host));
    List<String> keys = ring.keys.atStart(disk.ringKeys());
    if (owner.filter(it -> it.keys.current.equals(keys)).isPresent())
      awaitRefusal(ring, disk.id(), host, "runs at");
    else if (ring.keys.current.equals(keys)) awaitRefusal(ring, disk.id(), host, "another ring");
    if (ring.keys.file.isEmpty()) enrolment.requireRefusal(host, enrolment.token(), "another ring");
  }

  /**
   * A disk of another history has the address of its member, or asks the seeds. If its own ring
   * still runs, that ring refuses it as a second process of its member.
   */
  private static void awaitRefusal(Ring ring, String id, Host host, String reason) {
    String other = ring.running().stream().filter(it -> !it.equals(id)).findFirst().orElseThrow();
    String own = Response.document(ring.host(other), "/internal/self").path("ring_id").asText();
    AtomicReference<String> foreign = new AtomicReference<>();
    Waiting.until(() -> {
      foreign.set(Response.document(host, "/internal/self").path("ring_id").asText());
      Fault.require(!foreign.get().isEmpty(), "%s has not read its ring", host.name());
    });
    Fault.require(
        !own.equals(foreign.get()), "%s takes a disk of an earlier history for its own", ring);
    Waiting.until(() -> {
      String seen =
          Response.get(ring.host(other), "/admin/overview").body()
              + Response.get(host, "/admin/overview").body();
      Fault.require(seen.contains(reason), "no status says \"%s\" of the disk", reason);
    });
  }

  private static void startFormerMember(Scene scene, Site.Disk disk) {
    Ring ring = scene.ring();
    Host host = ring.spareHost(scene.random());
    install(scene, disk, host, true);
    scene.enrolment().launch(Map.of(disk.id(), host));
    scene.enrolment().enrol(disk.id(), host);
    JsonNode epoch = Response.document(ring.host(), "/admin/ring").path("epoch");
    Waiting.until(() ->
        Fault.require(
            Response.document(host, "/admin/ring").path("epoch").equals(epoch),
            "the former member %s does not learn that it has left",
            disk.id()));
    ring.site.wipe(host);
    scene.atRing("clear").requireDone();
  }

  /**
   * Guarantees asks for the removal of the permit, because peers can miss a snapshot. Most
   * operators forget it.
   *
   * @param isNoticed whether a member has seen the node run after the copy
   */
  static void install(Scene scene, Site.Disk disk, Host host, boolean isNoticed) {
    scene.note("copy %s, a directory of %s, to %s", disk.folder(), disk.id(), host.name());
    Folders.copy(disk.folder(), host.data());
    scene.ring().keys.putOnDisk(disk.id(), disk.ringKeys());
    if (isNoticed && scene.random().nextInt(4) > 0) return;
    scene.note("delete its %s", PERMIT);
    Folders.deleteFile(host.data().resolve(PERMIT));
  }

  /** Takes the disk of a member away, and returns its host or another one. */
  private static Host emptyHost(Scene scene, String id) {
    Host old = scene.ring().members.get(id);
    scene.site().wipe(old);
    scene.ring().keys.putOnDisk(id, List.of());
    return scene.random().nextInt(3) == 0 ? scene.ring().spareHost(scene.random()) : old;
  }

  private static void start(Scene scene, String id, Host host, List<Site.Disk> older) {
    Ring ring = scene.ring();
    new StartedDisks(ring, Set.of(id), older).permitLosses(Losses.Row.LOST_DISK, true);
    ring.members.put(id, host);
    scene.enrolment().start(Map.of(id, host));
    ring.onWhole();
  }
}
