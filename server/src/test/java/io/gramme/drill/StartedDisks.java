package io.gramme.drill;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a ring must have after some members have started with empty or older disks. No key is lost
 * that the disk of one of its primaries had: the key has its state from the newest such disk.
 *
 * @param ring has the model from before the disks were replaced
 * @param replaced the members with an empty or older disk
 * @param older the older disks
 */
record StartedDisks(Ring ring, Set<String> replaced, List<Site.Disk> older) {

  /** The replicas of a key in a bucket without an {@code n_val}. */
  private static final int USUAL_REPLICAS = 3;

  /**
   * @param mustWarnOfOlderStates whether a member can tell that the disks are older
   */
  void permitLosses(Losses.Row row, boolean mustWarnOfOlderStates) {
    replaced.forEach(ring.losses::onReplacedDisk);
    // Guarantees lets a node keep outdated data "if other members lack data as well".
    if (!older.isEmpty() && replaced.size() > 1) ring.losses.permitOutdatedData();
    for (Key key : ring.model.keys()) {
      Permitted remains = remainsOf(key);
      Permitted lost = mayLoseAllCopies(key) ? Permitted.ABSENT : Permitted.NOTHING;
      if (ring.losses.mayKeepOutdatedData()) permitReturns(key, remains.or(lost));
      if (!isOnlyOnReplaced(key)) continue;
      ring.losses.permit(key, row, remains.or(lost));
      if (!mustWarnOfOlderStates) ring.model.permit(key, remains);
    }
  }

  private boolean isOnlyOnReplaced(Key key) {
    return replaced.containsAll(ring.primaries(key));
  }

  /**
   * By the manual, a node sets outdated data aside if the others have each partition. They cannot
   * fill buckets with fewer replicas.
   */
  private boolean mayLoseAllCopies(Key key) {
    return isOnlyOnReplaced(key)
        && (ring.model.replicas(key.bucket()) < USUAL_REPLICAS || holders(key).findAny().isEmpty());
  }

  private Stream<Site.Disk> holders(Key key) {
    return older.stream()
        .filter(disk -> disk.keys().contains(key) && ring.primaries(key).contains(disk.id()));
  }

  private Permitted remainsOf(Key key) {
    Permitted latest = ring.model.stored(key);
    if (!isOnlyOnReplaced(key)) return latest;
    int newest =
        mayLoseAllCopies(key)
            ? 0
            : holders(key).mapToInt(disk -> disk.content().changesOf(key)).max().orElseThrow();
    return older.stream()
        .map(Site.Disk::content)
        .filter(content -> content.changesOf(key) >= newest)
        .map(content -> content.stored(key))
        .reduce(latest, Permitted::or);
  }

  /** A value that returns joins the later ones. It takes the place of none. */
  private void permitReturns(Key key, Permitted remains) {
    Permitted all = remains;
    for (Site.Disk disk : older)
      if (ring.model.mayBeDeletedSince(key, disk.content()))
        all = all.or(all.joinedWith(key, disk.content().stored(key)));
    ring.losses.permit(
        key, Losses.Row.OUTDATED_DATA_KEPT, all.filter(it -> !remains.states().contains(it)));
  }
}
