package io.gramme.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * Takes the disks of several members at once. Each returns empty, or with an old disk, a snapshot
 * or a backup. They start in any order, and with pauses.
 */
final class DisasterStep {

  /** A node meets the running members in this time, and acts without the others. */
  private static final Duration PAUSE = Duration.ofMillis(1500);

  private final Scene scene;
  private final Ring ring;
  private final Map<String, Site.Disk> disks = new TreeMap<>();
  private final List<Site.Disk> snapshots = new ArrayList<>();

  private DisasterStep(Scene scene) {
    this.scene = scene;
    this.ring = scene.ring();
  }

  static void perform(Scene scene) {
    Random random = Dice.of(scene.random().nextLong());
    scene.makeWhole();
    Ring ring = scene.ring();
    // Three victims are all members of a ring of three, which is another variant.
    if (scene.is("three") && ring.members.size() == 3) {
      MemberSteps.resize(scene);
      scene.world().audit(ring);
    }
    int count = scene.is("two") ? 2 : scene.is("three") ? 3 : ring.members.size();
    new DisasterStep(scene).perform(Disaster.of(random, ring.members.keySet(), count));
  }

  private void perform(Disaster disaster) {
    boolean hasSurvivor = disaster.victims().size() < ring.members.size();
    disaster.moments().forEach(this::takeCopies);
    if (hasSurvivor) snapshots.forEach(it -> DiskSteps.awaitLaterSyncMark(ring, it));
    ring.site.stop(disaster.starts().stream().map(it -> ring.members.get(it.id())).toList());
    for (String id : disaster.victims()) replaceDisk(id, hasSurvivor);
    new StartedDisks(ring, disaster.victims(), List.copyOf(disks.values()))
        .permitLosses(Losses.Row.LOST_DISK, hasSurvivor);
    disaster.starts().forEach(this::start);
    scene.world().audit(ring);
    if (hasSurvivor) snapshots.forEach(it -> DiskSteps.requireNewPermit(ring, it));
    renewCopies();
  }

  private void takeCopies(Disaster.Moment moment) {
    moment.copies().forEach((id, kind) -> copy(id, kind).ifPresent(it -> disks.put(id, it)));
    DataSteps.write(scene);
    if (moment.reaps()) DataSteps.reap(scene);
    else DataSteps.delete(scene);
    scene.world().audit(ring);
  }

  private Optional<Site.Disk> copy(String id, Disaster.Copy kind) {
    if (kind == Disaster.Copy.BACKUP) {
      BackupSteps.backUpOne(scene, id);
      return DiskSteps.restoreLast(scene, id);
    }
    List<Site.Disk> old =
        ring.site.oldDisks.stream()
            .filter(it -> it.id().equals(id) && it.history().equals(ring.history))
            .toList();
    if (kind == Disaster.Copy.OLD_DISK && !old.isEmpty()) return Optional.of(scene.one(old));
    Site.Disk snapshot = DiskSteps.snapshot(scene, id);
    snapshots.add(snapshot);
    return Optional.of(snapshot);
  }

  private void replaceDisk(String id, boolean hasSurvivor) {
    Host host = ring.members.get(id);
    ring.site.wipe(host);
    ring.keys.putOnDisk(id, List.of());
    if (disks.containsKey(id)) DiskSteps.install(scene, disks.get(id), host, hasSurvivor);
  }

  private void start(Disaster.Start start) {
    if (start.followsPause()) {
      scene.note("pause");
      Waiting.pause(PAUSE);
    }
    scene.enrolment().start(Map.of(start.id(), ring.members.get(start.id())));
  }

  /**
   * Earlier copies can have writes that the ring has lost, and the model cannot tell whether these
   * return. The operator therefore replaces them.
   */
  private void renewCopies() {
    ring.site.oldDisks.removeIf(it -> it.history().equals(ring.history));
    ring.site.restored = Optional.empty();
    BackupSteps.backUpAll(scene);
    DiskSteps.restoreLast(scene, scene.one(ring.running())).ifPresent(ring.site.oldDisks::add);
  }
}
