package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Restores a whole ring, or sends backups into a running one. */
final class RestoreSteps {

  private RestoreSteps() {}

  static void inPlace(Scene scene) {
    restore(scene, scene.site());
  }

  /** Restores at the other site, while this ring runs. */
  static void beside(Scene scene) {
    restore(scene, scene.otherSite());
  }

  private static void restore(Scene scene, Site site) {
    World world = scene.world();
    Map<String, Host> before = site.ring.map(it -> Map.copyOf(it.members)).orElse(Map.of());
    List<String> saved =
        scene.variant().endsWith("-key")
            ? SecuritySteps.printedKeys(world.commands.at(scene.ring()))
            : List.of();
    world.clear(site);
    Path directories = world.newPath("restored");
    BackupChoice used =
        scene.variant().startsWith("newest")
            ? fromFolders(scene, directories)
            : fromFiles(scene, earlierNight(scene), directories);
    Night newest = used.newest();
    Ring ring =
        new Ring(
            site,
            world.historyAfter(newest.history()),
            newest.content().copy(),
            world.newPath("ca"));
    ring.login = newest.login();
    ring.preferences.putAll(newest.preferences());
    permitLosses(ring, used, directories);
    for (String id : used.newest().members())
      if (before.containsKey(id)) ring.members.put(id, before.get(id));
    for (String id : used.newest().members())
      if (!before.containsKey(id)) ring.members.put(id, ring.spareHost(scene.random()));
    for (Backup backup : used.backups())
      Folders.move(directories.resolve(backup.id()), ring.members.get(backup.id()).data());
    site.ring = Optional.of(ring);
    if (saved.isEmpty()) startWithTokens(scene.at(ring), used.backups().get(0).id());
    else startWithKey(scene.at(ring), saved, scene.ring().keys.authorities);
  }

  private static void startWithTokens(Scene scene, String first) {
    Enrolment enrolment = scene.enrolment();
    enrolment.launch(scene.ring().members);
    enrolment.beginAt(first);
    enrolment.enrolMembers();
  }

  /** The clients keep the {@code ca.pem} of the ring whose key was saved. */
  private static void startWithKey(Scene scene, List<String> saved, Path authorities) {
    KeyModel keys = scene.ring().keys;
    Path file = scene.world().newPath("ring-key");
    scene.note("give all nodes the saved key in %s", file);
    Folders.write(file, saved);
    keys.current = saved;
    keys.file = Optional.of(file);
    Folders.copy(authorities, keys.authorities);
    scene.enrolment().launch(scene.ring().members);
  }

  /** The operator has chosen the backups, so their older states need no warning. */
  private static void permitLosses(Ring ring, BackupChoice used, Path directories) {
    Set<String> lacking = new TreeSet<>(used.newest().members());
    List<Site.Disk> older = new ArrayList<>();
    for (Backup backup : used.backups())
      if (backup.night() == used.newest()) lacking.remove(backup.id());
      else older.add(backup.restoredIn(directories.resolve(backup.id())));
    new StartedDisks(ring, lacking, older).permitLosses(Losses.Row.RESTORE, false);
  }

  private static BackupChoice earlierNight(Scene scene) {
    List<BackupChoice> nights = scene.world().backups.completeNights();
    return scene.one(nights.subList(0, Math.max(1, nights.size() - 1)));
  }

  /**
   * Restores each member from its folder. One without a backup starts empty. After a refusal, the
   * operator names the files of the last complete night.
   */
  private static BackupChoice fromFolders(Scene scene, Path directories) {
    BackupFolder folder = scene.world().backups;
    BackupChoice newest = folder.newest();
    for (Backup backup : newest.backups()) {
      String id = backup.id();
      Outcome restore = unpack(scene, folder.path.resolve(id), directories.resolve(id));
      if (restore.isDone()) {
        String name = Response.parse(restore.out()).path("backup").asText();
        if (folder.leavesChoiceOpen(id))
          scene.report("the choice of a history is open, but %s", restore);
        if (folder.named(id, name).equals(Optional.of(backup))) continue;
        // The last backup of this member can be of another history.
        Fault.require(folder.named(id, name).equals(folder.newestOf(id)), "%s", restore);
      } else {
        restore.requireRefusal(".backup");
        Fault.require(
            Folders.walk(directories.resolve(id)).size() <= 1, "files are left after %s", restore);
        if (newest.isComplete() && !folder.leavesChoiceOpen())
          scene.report("the newest backups are complete, but %s", restore);
      }
      Folders.delete(directories);
      return fromFiles(scene, folder.lastCompleteNight(), directories);
    }
    return newest;
  }

  private static BackupChoice fromFiles(Scene scene, BackupChoice night, Path directories) {
    for (Backup backup : night.backups())
      unpack(scene, backup.file(), directories.resolve(backup.id())).requireDone();
    return night;
  }

  private static Outcome unpack(Scene scene, Path from, Path data) {
    return scene
        .world()
        .commands
        .run("restore --whole-cluster --from %s --data %s --json", from, data);
  }

  /** Sends backups into a new ring at the other site, or brings a bucket back into this one. */
  static void into(Scene scene) {
    if (scene.is("own")) {
      undo(scene);
      return;
    }
    Site site = scene.otherSite();
    RingSteps.create(scene.world(), site);
    BackupSteps.Use use = BackupSteps.useFolder(scene, from -> send(scene, from));
    Ring ring = site.ring.orElseThrow();
    Model content = use.choice().content();
    for (Bucket bucket : content.buckets())
      content.properties(bucket).forEach((name, value) -> ring.model.set(bucket, name, value));
    for (Key key : content.keys()) ring.model.put(key, content.stored(key));
    List<Key> uncovered = use.choice().uncovered();
    uncovered.forEach(key -> ring.losses.permit(key, Losses.Row.RESTORE, Permitted.ABSENT));
    if (use.hasWarned()) ring.losses.onWarningOfLoss(uncovered);
  }

  /** Backups with gaps are sent as far as they go, so the next attempt needs a new ring. */
  private static Outcome send(Scene scene, String from) {
    Ring ring = scene.otherSite().ring.orElseThrow();
    String command = "restore --from %s --into %s".formatted(from, ring.address());
    Commands commands = scene.world().commands.at(ring);
    Outcome outcome = commands.run(ring, scene.interruption(4), command);
    if (outcome.isInterrupted()) outcome = commands.run("%s", command);
    if (outcome.isDone()) return outcome;
    JsonNode buckets = Response.document(ring.host(), "/buckets?buckets=true").path("buckets");
    if (buckets.isEmpty()) return outcome;
    Fault.require(!scene.world().backups.leavesChoiceOpen(), "keys were sent, but %s", outcome);
    RingSteps.create(scene.world(), ring.site);
    return outcome;
  }

  /** The ring of the backups refuses them. Its remedy is an export and an import. */
  private static void undo(Scene scene) {
    Ring ring = scene.ring();
    BackupChoice night = scene.world().backups.lastCompleteNight();
    if (night.newest().history().equals(ring.history)) {
      String command = "restore --from %s --into %s".formatted(night.files(), ring.address());
      scene.world().commands.at(ring).run("%s", command).requireRefusal("--from-backup");
      scene.world().audit(ring);
    }
    scene.world().imports.bringBack(scene, night);
  }
}
